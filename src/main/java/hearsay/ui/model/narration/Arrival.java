package hearsay.ui.model.narration;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.snapshot.ClusterSnapshot;

/// A delivery, with the message that was delivered.
record Arrival(FrameDelivered delivery, Message message) {
  String receiver() {
    return delivery.link().to();
  }

  boolean isChange() {
    return delivery.reception() == Reception.CHANGED;
  }

  /// Whether the receiver's card still shows the result of this delivery.
  boolean isCurrent(ClusterSnapshot now) {
    return now.node(receiver())
        .filter(node -> !node.isDown() && node.state().equals(delivery.after()))
        .isPresent();
  }
}
