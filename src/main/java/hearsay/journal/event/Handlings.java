package hearsay.journal.event;

import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Handling.Outcome;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import java.util.List;

/// Queries about what a node did with the operations of one message.
public final class Handlings {
  private Handlings() {}

  /// Returns the operations that had the outcome, in order.
  public static List<StampedOperation> of(FrameDelivered delivery, Outcome outcome) {
    return delivery.handlings().stream()
        .filter(it -> it.outcome() == outcome)
        .map(Handling::operation)
        .toList();
  }

  /// Whether the message was a duplicate, released operations or resent new ones. Rounds with
  /// several peers often resend the same operations, so a redundant resend is routine.
  public static boolean isRemarkable(FrameDelivered delivery) {
    return delivery.kind() == MessageKind.RESEND
        ? !of(delivery, Outcome.DELIVERED).isEmpty()
        : !of(delivery, Outcome.RELEASED).isEmpty() || !of(delivery, Outcome.DISCARDED).isEmpty();
  }
}
