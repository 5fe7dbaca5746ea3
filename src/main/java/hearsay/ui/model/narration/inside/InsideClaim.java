package hearsay.ui.model.narration.inside;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.spread.Exchange;
import hearsay.journal.spread.Exchange.Leg;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A claim that only the *Inside* stage makes. [InsideNarrator] decides which ones hold. None of
/// them predicts anything.
public sealed interface InsideClaim extends Claim {
  /// The first message of an exchange, and its answer once that has been sent.
  ///
  /// @param receivers the nodes to which the first message is going, or the one that it has reached
  record Messages(Exchange exchange, List<String> receivers, Kind kind) implements InsideClaim {}

  /// Why the first message was sent.
  record Reason(Exchange.Cause cause, String node) implements InsideClaim {}

  /// A digest showed that the states differ, so its receiver answered with entries.
  record Differ() implements InsideClaim {}

  /// The third message of an exchange.
  record Returned(Leg leg) implements InsideClaim {}

  record Lost(Leg leg) implements InsideClaim {}

  /// A versioned counter took over a state of the version `received`.
  record Takes(FrameDelivered delivery, BigInteger received) implements InsideClaim {}

  /// A delivery left its receiver as it was.
  record Unchanged(FrameDelivered delivery, Why why) implements InsideClaim {
    public enum Why {
      SAME_VERSION,
      SAME_STATE,
      /// The digests differ, but the answer has no entries.
      POSTPONED,
      NOTHING_NEW
    }
  }

  record Crashed(List<String> affected) implements InsideClaim {
    @Override
    public Kind kind() {
      return Kind.UNAVAILABLE;
    }
  }

  /// What is left of `count` crashed nodes.
  record Remains(int count, boolean isLogged) implements InsideClaim {}

  /// A node is back.
  ///
  /// @param records how many records of its log the node replayed; empty if it has no log
  record Restarted(String node, OptionalLong records) implements InsideClaim {}

  /// How a restarted node compares with the nodes that it can reach.
  ///
  /// @param catchesUp whether timers are running that repair the difference
  record Standing(String node, BigInteger version, boolean isBehind, boolean catchesUp)
      implements InsideClaim {}

  /// What holds once a node has replayed its log, which its card shows slowly.
  record AfterReplay(Claim then) implements InsideClaim {}

  /// A round that has ended and been read.
  record LastRound(Claim summary) implements InsideClaim {}

  /// A line of one sentence for each part.
  record Sentences(List<Claim> parts) implements InsideClaim {}

  @Override
  default String text() {
    var texts = Texts.of(InsideClaim.class);
    return switch (this) {
      case Messages(var exchange, var receivers, _) -> messages(exchange, receivers, texts);
      case Reason(var cause, var node) ->
          switch (cause) {
            case TIMER -> texts.get("reason.timer", node);
            case UPDATE -> texts.get("reason.update", node);
            case FORWARD -> texts.get("reason.forward", node);
            case OTHER -> texts.get("reason.other", node);
          };
      case Differ() -> texts.get("differ");
      case Returned(var leg) -> texts.get("returned", leg.link().from(), name(leg));
      case Lost(var leg) -> texts.get("lost", leg.link().to(), name(leg));
      case Takes(var delivery, var received) ->
          texts.get(
              "takes",
              delivery.link().to(),
              delivery.before().version().toString(),
              received.toString());
      case Unchanged(var delivery, var why) ->
          switch (why) {
            case SAME_VERSION -> texts.get("same.version");
            case SAME_STATE -> texts.get("same.state");
            case POSTPONED -> texts.get("postponed");
            case NOTHING_NEW -> texts.get("nothing.new", delivery.link().to());
          };
      case Crashed(var nodes) -> texts.get("crashed", Mentions.text(nodes), nodes.size());
      case Remains(int count, var isLogged) ->
          isLogged ? texts.get("remains.log", count) : texts.get("remains.nothing", count);
      case Restarted(var node, var records) ->
          records.isPresent()
              ? texts.get("replayed", node, records.getAsLong())
              : texts.get("restarted", node);
      case Standing(var node, var version, var isBehind, var catchesUp) ->
          !isBehind
              ? texts.get("standing.level", node, version.toString())
              : catchesUp
                  ? texts.get("standing.catching", node, version.toString())
                  : texts.get("standing.behind", node, version.toString());
      case AfterReplay(var then) -> texts.get("after.replay", then.text());
      case LastRound(var summary) -> texts.get("last.round", summary.text());
      case Sentences(var parts) ->
          parts.stream().map(Claim::text).collect(Collectors.joining(". "));
    };
  }

  @Override
  default List<String> nodes() {
    return switch (this) {
      case Messages(var exchange, var receivers, _) ->
          Mentions.all(
              Stream.of(List.of(exchange.first().link().from()), Mentions.named(receivers)));
      case Reason it -> List.of(it.node());
      case Returned(var leg) -> List.of(leg.link().from());
      case Lost(var leg) -> List.of(leg.link().to());
      case Takes it -> List.of(it.delivery().link().to());
      case Unchanged it -> List.of(it.delivery().link().to());
      case Crashed(var nodes) -> Mentions.named(nodes);
      case Restarted it -> List.of(it.node());
      case Standing it -> List.of(it.node());
      case Sentences(var parts) -> Mentions.all(parts.stream().map(Claim::nodes));
      case AfterReplay(var then) -> then.nodes();
      case LastRound(var summary) -> summary.nodes();
      case Differ _, Remains _ -> List.of();
    };
  }

  /// Whether speech leaves this headline out, because exchanges follow each other without end.
  default boolean isRoutine() {
    return this instanceof Messages(var exchange, _, var kind)
        && kind != Kind.AWAITING_USER
        && exchange.legs().stream().noneMatch(Leg::isChange);
  }

  private static String messages(Exchange exchange, List<String> receivers, Texts texts) {
    var first = exchange.first();
    var from = first.link().from();
    var to = Mentions.text(receivers);
    if (!exchange.isPull()) {
      return texts.get("sends", from, to, name(first));
    }
    var question = texts.get("asks", from, to, name(first));
    return exchange.legs().size() == 1
        ? question
        : texts.get("answers", question, to, name(exchange.legs().get(1)));
  }

  /// The protocol's name for the message, which is the same in every language.
  private static String name(Leg leg) {
    return leg.message().kind().name().replace('_', ' ');
  }
}
