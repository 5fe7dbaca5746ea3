package hearsay.ui.model.narration.claim;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.snapshot.ClusterSnapshot;

/// A delivery, with the message that was delivered.
public record Arrival(FrameDelivered delivery, Message message) {
  public String receiver() {
    return delivery.link().to();
  }

  public boolean isChange() {
    return delivery.reception() == Reception.CHANGED;
  }

  /// Whether the receiver's card still shows the result of this delivery.
  public boolean isCurrent(ClusterSnapshot now) {
    return now.node(receiver())
        .filter(node -> !node.isDown() && node.state().equals(delivery.after()))
        .isPresent();
  }
}
