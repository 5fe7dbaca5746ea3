package hearsay.ui.model.narration.operations;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.Mentions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A claim about the operation-based counter. [OperationNarrator] decides which ones hold.
public sealed interface OperationClaim extends Claim {

  /// An operation, with the labels that the cards give its author, its message and its vector.
  ///
  /// @param vector empty if no receiver reads it
  record Named(StampedOperation operation, String author, Optional<String> name, String vector) {
    /// Such as "m2", or "n2's -1" if its message has no name.
    String brief() {
      return name.orElseGet(this::whose);
    }

    String stamped() {
      return brief() + " " + vector;
    }

    /// Such as "n2's -1 (m2)". The number tells apart equal amounts whose messages have no name.
    String full() {
      return whose() + " (" + name.orElseGet(() -> say("number", operation.number())) + ")";
    }

    private String whose() {
      return say("whose", author, NodeNames.signed(operation.tally()));
    }

    private String ordinal() {
      return say("ordinal", author, operation.number());
    }
  }

  /// What will become of an operation that a node awaits.
  enum Prospect {
    ON_ITS_WAY,
    /// No message carries it, and manual delivery resends nothing.
    ABSENT,
    NEEDS_RESEND,
    /// No running node can ever deliver it.
    LOST
  }

  record Order(DeliveryOrder order) implements OperationClaim {}

  /// The latest update, with the nodes that it was sent to and those that need a resend.
  record Broadcast(Named operation, List<String> to, List<String> behind)
      implements OperationClaim {}

  /// `node` has buffered `held`, and awaits `cause` and `more` other operations.
  record Holds(String node, Named held, Named cause, int more, Prospect prospect)
      implements OperationClaim {}

  /// Delivering `arrived` let `node` deliver `released` from its buffer, in that order.
  record Released(String node, Named arrived, List<Named> released) implements OperationClaim {}

  /// Anti-entropy brought the `resent` operations, which let `released` leave the buffer.
  record Resent(Link link, List<Named> resent, List<Named> released) implements OperationClaim {}

  record Discarded(String node, Named duplicate) implements OperationClaim {}

  /// `node` has applied one operation more than once.
  record Repeated(String node, Named duplicate, int times) implements OperationClaim {}

  /// `node` will never get the operation.
  ///
  /// @param isUnlinked whether the topology has no link from the author to `node`
  record Missed(String node, Named lost, boolean isUnlinked) implements OperationClaim {}

  /// `node` has delivered `effect`, whose author had delivered `cause`, which `node` has not.
  record Premature(String node, Named effect, Named cause) implements OperationClaim {}

  /// A partition has been healed, and its sides still differ.
  record Reconnected() implements OperationClaim {}

  /// The line under a claim, which says how it came about.
  record Reason(OperationClaim of) implements OperationClaim {}

  @Override
  default Kind kind() {
    return switch (this) {
      case Holds _, Released _, Resent _ -> Kind.BUFFERING;
      case Discarded _ -> Kind.REDUNDANT;
      case Repeated _, Missed _ -> Kind.WRONG_RESULT;
      case Premature _ -> Kind.ANOMALY;
      case Order _, Broadcast _, Reconnected _, Reason _ -> Kind.REMARK;
    };
  }

  @Override
  default String text() {
    return switch (this) {
      case Order(var order) -> say(key("order.", order));
      case Broadcast(var it, var to, var behind) -> {
        var amount = (NodeNames.signed(it.operation().tally()) + " " + it.vector()).strip();
        var author = it.operation().author().name();
        var sent =
            to.isEmpty()
                ? say("applied", author, amount)
                : say("sent", author, amount, Mentions.text(to));
        yield behind.isEmpty() ? sent : say("behind", sent, Mentions.text(behind));
      }
      case Holds(var node, var held, var cause, int more, var prospect) ->
          say(
              prospect == Prospect.LOST ? "blocked" : more > 0 ? "holds.more" : "holds",
              node,
              held.stamped(),
              cause.ordinal(),
              more);
      case Released(var node, var arrived, var released) ->
          say("released", node, arrived.brief(), list(released));
      case Resent(var link, var resent, var released) ->
          say(
              released.isEmpty() ? "resent" : "resent.released",
              link.from(),
              link.to(),
              resent.size() > NodeNames.MAX_NAMED ? say("count", resent.size()) : list(resent),
              list(released));
      case Discarded(var node, var it) -> say("discarded", node, it.stamped());
      case Repeated(var node, var it, int times) -> say("repeated", node, it.brief(), times);
      case Missed(var node, var it, _) -> say("missed", node, it.brief());
      case Premature it -> say("premature", it.node());
      case Reconnected() -> say("reconnected");
      case Reason(var claim) -> reason(claim);
    };
  }

  private static String reason(OperationClaim claim) {
    return switch (claim) {
      case Holds(var node, var held, var cause, _, var prospect) ->
          say(key("reason.", prospect), node, held.full(), cause.full());
      case Released it -> say("reason.released", it.node(), it.arrived().full());
      case Discarded(var node, var it) -> say("reason.discarded", node, it.ordinal());
      case Repeated(var node, var it, int times) -> say("reason.repeated", node, it.full(), times);
      case Missed(var node, var it, var isUnlinked) ->
          say(isUnlinked ? "reason.unlinked" : "reason.missed", node, it.full());
      case Premature(var node, var effect, var cause) ->
          say("reason.premature", node, effect.full(), cause.full());
      case Order _, Broadcast _, Resent _, Reconnected _, Reason _ -> claim.text();
    };
  }

  @Override
  default List<String> nodes() {
    return switch (this) {
      case Broadcast it -> List.of(it.operation().operation().author().name());
      case Holds it -> List.of(it.node());
      case Released it -> List.of(it.node());
      case Resent it -> List.of(it.link().from(), it.link().to());
      case Discarded it -> List.of(it.node());
      case Repeated it -> List.of(it.node());
      case Missed it -> List.of(it.node());
      case Premature it -> List.of(it.node());
      case Reason(var claim) -> claim.nodes();
      case Order _, Reconnected _ -> List.of();
    };
  }

  /// Returns what an order guarantees and what it does not, for "Why?".
  static String principle(DeliveryOrder order) {
    return say(key("why.", order));
  }

  private static String list(List<Named> operations) {
    return NodeNames.joinTruncated(operations.stream().map(Named::brief).toList());
  }

  private static String key(String prefix, Enum<?> constant) {
    return prefix + constant.name().toLowerCase(Locale.ROOT);
  }

  private static String say(String key, Object... arguments) {
    return Texts.of(OperationClaim.class, "operations").get(key, arguments);
  }
}
