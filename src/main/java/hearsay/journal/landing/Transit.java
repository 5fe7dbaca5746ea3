package hearsay.journal.landing;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// What [Traffic] knows of one message, from its send to its end. Compared by identity.
final class Transit {
  static final Comparator<InFlightMessage> BY_ARRIVAL =
      Comparator.comparingLong(InFlightMessage::dueNanos)
          .thenComparingLong(InFlightMessage::position)
          .thenComparingInt(it -> it.frame().copy());

  InFlightMessage flight;

  /// Once set, it stays set, so that a message does not flicker.
  boolean lands;

  /// Identifies the updates in the message's versioned counter, if they are known. See [Ties].
  @Nullable Object updates;

  /// Whether the message is the one that shows a tie in its direction.
  boolean showsTie;

  /// The receiver's state when the message was sent or, once it has ended, at its end.
  ReplicaState held;

  /// Null while the message is in flight, and so is `end`.
  @Nullable Outcome outcome;

  @Nullable JournalEntry end;

  /// Null until [LandingFinder] has looked it up.
  @Nullable Tally replaced;

  Transit(InFlightMessage flight, ReplicaState held) {
    this.flight = flight;
    this.held = held;
  }

  String from() {
    return flight.link().from();
  }

  String to() {
    return flight.link().to();
  }

  Message message() {
    return flight.message();
  }

  boolean isInFlight() {
    return end == null;
  }

  /// The position of its end, which is after all others while it is in flight.
  long endPosition() {
    return end == null ? Long.MAX_VALUE : end.position();
  }

  @Nullable FrameDelivered delivery() {
    return end != null && end.event() instanceof FrameDelivered it ? it : null;
  }

  /// Whether it has brought updates, even if a cart or a custom rule has kept its state.
  boolean hasBroughtNews() {
    var delivery = delivery();
    return outcome == Outcome.TAKEN
        || (delivery != null && delivery.reception() == Reception.CHANGED);
  }

  boolean isDuplicate() {
    return flight.frame().copy() > 0;
  }

  boolean isAheadOf(Transit other) {
    return BY_ARRIVAL.compare(flight, other.flight) < 0;
  }
}
