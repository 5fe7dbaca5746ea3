package hearsay.engine.node.peer;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of handling a message. `reason` explains the result and may be empty.
///
/// @param handled what became of each operation; null unless the rule is operation-based
public record ReceiveResult(Reception reception, Detail reason, @Nullable List<Handling> handled) {
  public static final ReceiveResult CHANGED = new ReceiveResult(Reception.CHANGED, Detail.NONE);
  public static final ReceiveResult UNCHANGED = new ReceiveResult(Reception.KNEW, Detail.NONE);

  public static final ReceiveResult DIFFERED =
      new ReceiveResult(Reception.KNEW, Detail.of("states.differ"));

  public ReceiveResult(Reception reception, Detail reason) {
    this(reception, reason, null);
  }

  /// Returns the result for a partly rejected message. `learned` holds the accepted updates.
  public static ReceiveResult partial(PnCounter learned, Detail reason) {
    return learned.isEmpty() ? refused(reason) : new ReceiveResult(Reception.CHANGED, reason);
  }

  /// Whether this result shows that the node now has all of the sender's updates.
  boolean isCatchingUp(MessageKind kind) {
    return switch (kind) {
      case DIGEST,
          DIGEST_ACK,
          REQUEST,
          STATE,
          PULL,
          PUSH,
          CART_PULL,
          CART_PUSH,
          COUNTER_PULL,
          COUNTER_PUSH,
          RESEND ->
          reason.isEmpty();
      case DELTA,
          PRUNE,
          GRAFT,
          QUERY,
          FEEDBACK,
          WRITE,
          WRITE_ACK,
          READ,
          READ_REPLY,
          READ_REPAIR,
          OPERATION,
          VECTOR ->
          false;
    };
  }

  public static ReceiveResult refused(Detail reason) {
    return new ReceiveResult(Reception.REFUSED, reason);
  }

  public static ReceiveResult ignored(Detail reason) {
    return new ReceiveResult(Reception.IGNORED, reason);
  }

  public static ReceiveResult otherRule(MessageKind kind, Rule followed) {
    return ignored(Detail.of("rule.other", kind, followed));
  }
}
