package hearsay.ui.model.narration.manual;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.narration.claim.RuleValue;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A claim about the user's latest step during manual delivery, or about the messages that wait.
/// [ManualNarrator] decides which ones hold.
public sealed interface ManualClaim extends Claim {
  /// What the user did. It is the headline only while the nodes differ, unless it is [Redundant].
  sealed interface Step extends ManualClaim {}

  /// A delivery that gave its receiver no new update, for a reason that has a name.
  sealed interface Redundant extends Step {}

  /// Something that the step has brought about, and that a single copy of the data would not show.
  sealed interface Anomaly extends ManualClaim {}

  record Updated(String node, Operation operation) implements Step {}

  record Sent(String node, String message) implements Step {}

  record Received(String message, Link link) implements Step {}

  /// Another copy of the message had arrived at the same node before.
  record Duplicate(String message, Link link) implements Redundant {}

  /// The receiver already had a later state of what the message carries.
  record Outdated(String message, Link link) implements Redundant {}

  record Dropped(String message, String to) implements Step {}

  record Copied(String message, String to) implements Step {}

  record Asked(String node) implements Step {}

  /// `node` has just received an update whose `author` had seen updates that `node` lacks.
  ///
  /// @param isOnItsWay whether a message that waits for `node` carries the cause
  record EffectBeforeCause(
      String node, String author, Tally effect, String causeAuthor, Tally cause, boolean isOnItsWay)
      implements Anomaly {}

  /// The `later` read began after the `earlier` one had ended, but returned an older value.
  record NewThenOld(ClientRequest earlier, ClientRequest later) implements Anomaly {}

  /// The step made the cart at `node` differ from the expected cart of the updates it has seen.
  record WrongCart(String node, Set<Item> items, boolean isLost) implements Anomaly {}

  /// The line under an [EffectBeforeCause].
  record Cause(EffectBeforeCause anomaly) implements ManualClaim {}

  /// The line under a [NewThenOld].
  record ReadOrder(NewThenOld anomaly) implements ManualClaim {}

  /// The receivers for which a message waits, once for each copy.
  record Waits(String message, List<String> to) implements ManualClaim {}

  /// Tells the user what to do with the first waiting messages.
  record Invitation() implements ManualClaim {}

  /// The step sent no message.
  record Unsent() implements ManualClaim {}

  record Shows(String node, RuleValue value, boolean isChange) implements ManualClaim {
    public static Shows after(ManualStep step, String node, ClusterSnapshot now) {
      var value = RuleValue.shown(now.node(node).orElseThrow().state());
      var before =
          step.applied().map(it -> it.before()).or(() -> step.delivery().map(it -> it.before()));
      return new Shows(
          node, value, before.filter(it -> !RuleValue.shown(it).equals(value)).isPresent());
    }
  }

  /// A versioned counter ignored a state whose version is not above its own.
  record NotHigher(String node, BigInteger own, BigInteger received) implements ManualClaim {}

  record Refused(String node, Detail reason) implements ManualClaim {}

  /// The line that says what a step did, as one sentence for each part.
  record Account(List<Claim> parts) implements ManualClaim {}

  /// The headline while the nodes differ and no step came last.
  record Unconverged(int waiting) implements ManualClaim {}

  record Waiting(int count) implements ManualClaim {}

  @Override
  default Kind kind() {
    if (this instanceof Anomaly) {
      return Kind.ANOMALY;
    }
    return this instanceof Redundant ? Kind.REDUNDANT : Kind.AWAITING_USER;
  }

  @Override
  default String text() {
    return switch (this) {
      case Updated(var node, var operation) -> say("updated", node, CartNames.operation(operation));
      case Sent(var node, var message) -> say("sent", node, message);
      case Received(var message, var link) -> say("received", link.to(), message, link.from());
      case Duplicate(var message, var link) -> say("duplicate", link.to(), message);
      case Outdated(var message, var link) -> say("outdated", link.to(), message);
      case Dropped(var message, var to) -> say("dropped", to, message);
      case Copied(var message, var to) -> say("copied", to, message);
      case Asked(var node) -> say("asked", node);
      case EffectBeforeCause it -> say("effect", it.node());
      case NewThenOld(var earlier, var later) ->
          say("new.old", earlier.node(), value(earlier), later.node(), value(later));
      case WrongCart(var node, var items, var isLost) ->
          say(isLost ? "lost" : "back", node, new RuleValue.Cart(items).spoken(), items.size());
      case Cause(var it) ->
          say(
              it.isOnItsWay() ? "cause.waiting" : "cause.absent",
              it.author(),
              NodeNames.signed(it.effect()),
              it.causeAuthor(),
              NodeNames.signed(it.cause()),
              it.node());
      case ReadOrder(NewThenOld(var earlier, var later)) ->
          say("new.old.order", earlier.node(), later.node());
      case Waits(var message, var to) -> {
        var nodes = to.stream().distinct().toList();
        yield nodes.size() == 1 && to.size() > 1
            ? say("waits.copies", message, nodes.getFirst(), to.size())
            : say("waits", message, Mentions.text(nodes));
      }
      case Invitation() -> say("invitation");
      case Unsent() -> say("unsent");
      case Shows(var node, var value, var isChange) ->
          say(isChange ? "shows.now" : "shows.still", node, value.text());
      case NotHigher(var node, var own, var received) ->
          say("not.higher", node, own.toString(), received.toString());
      case Refused(var node, var reason) -> say("refused", node, reason.text());
      case Account(var parts) ->
          parts.stream().map(ManualClaim::sentence).collect(Collectors.joining(" "));
      case Unconverged(int waiting) -> say("unconverged", new Waiting(waiting).text());
      case Waiting(int count) -> say("waiting", count);
    };
  }

  @Override
  default List<String> nodes() {
    var named =
        switch (this) {
          case Updated it -> List.of(it.node());
          case Sent it -> List.of(it.node());
          case Received(_, var link) -> List.of(link.to(), link.from());
          case Duplicate(_, var link) -> List.of(link.to());
          case Outdated(_, var link) -> List.of(link.to());
          case Dropped it -> List.of(it.to());
          case Copied it -> List.of(it.to());
          case Asked it -> List.of(it.node());
          case EffectBeforeCause it -> List.of(it.node());
          case NewThenOld(var earlier, var later) -> List.of(earlier.node(), later.node());
          case WrongCart it -> List.of(it.node());
          case Cause(var it) -> List.of(it.author(), it.causeAuthor(), it.node());
          case ReadOrder(var anomaly) -> anomaly.nodes();
          case Waits(_, var to) -> Mentions.named(Set.copyOf(to));
          case Shows it -> List.of(it.node());
          case NotHigher it -> List.of(it.node());
          case Refused it -> List.of(it.node());
          case Account(var parts) -> Mentions.all(parts.stream().map(Claim::nodes));
          case Invitation _, Unsent _, Unconverged _, Waiting _ -> List.<String>of();
        };
    return named.stream().distinct().toList();
  }

  /// Returns the general reason behind a headline, for "Why?".
  static Optional<String> principle(Claim headline) {
    return Optional.ofNullable(
        switch (headline) {
          case Duplicate _ -> say("why.duplicate");
          case Outdated _ -> say("why.outdated");
          case EffectBeforeCause _ -> say("why.effect");
          case NewThenOld _ -> say("why.new.old");
          case Claim _ -> null;
        });
  }

  private static String sentence(Claim claim) {
    var text = claim.text();
    return text.endsWith(".") ? text : text + ".";
  }

  private static String value(ClientRequest read) {
    return read.value().map(NodeNames::number).orElse("");
  }

  private static String say(String key, Object... arguments) {
    return Texts.of(ManualClaim.class, "manual").get(key, arguments);
  }
}
