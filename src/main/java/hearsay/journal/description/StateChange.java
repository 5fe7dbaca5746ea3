package hearsay.journal.description;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import org.jspecify.annotations.Nullable;

/// Tells a change of a rule's state from a change of its history alone. A history also spreads for
/// a write that changed nothing, but no view shows it.
public final class StateChange {
  private StateChange() {}

  /// Whether a delivery changed the state that the receiver's rule holds.
  public static boolean isMadeBy(JournalEvent.FrameDelivered delivery) {
    return delivery.reception() == Reception.CHANGED
        && !holds(delivery.after(), payload(delivery.before()));
  }

  /// Whether a message brings updates, in a state that its receiver does not hold yet.
  public static boolean isPossible(InFlightMessage flight, ClusterSnapshot snapshot) {
    var receiver = snapshot.nodes().get(flight.link().to());
    return receiver != null
        && snapshot.wouldChangeReceiver(flight)
        && !holds(receiver.state(), payload(flight.message()));
  }

  /// Whether a state has this payload; false for a built-in counter.
  public static boolean holds(ReplicaState state, @Nullable String payload) {
    return payload != null && payload.equals(payload(state));
  }

  /// Returns the payload of a message that carries a whole state, and otherwise null.
  public static @Nullable String payload(Message message) {
    return message instanceof Message.Whole whole ? whole.state().payload() : null;
  }

  private static @Nullable String payload(ReplicaState state) {
    return switch (state) {
      case WholeState whole -> whole.payload();
      case PnCounter _, VersionedCounter _ -> null;
    };
  }
}
