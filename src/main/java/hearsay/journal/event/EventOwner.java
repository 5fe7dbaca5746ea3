package hearsay.journal.event;

import java.util.Optional;

/// The mapping from an event to the node at which it occurs (a "process" in Lamport's terms).
/// Network events and cluster-wide events belong to no node.
public final class EventOwner {
  private EventOwner() {}

  public static Optional<String> of(JournalEvent event) {
    return switch (event) {
      case JournalEvent.NodeEvent change -> Optional.of(change.node());
      case JournalEvent.OperationEvent operation -> Optional.of(operation.node());
      case JournalEvent.Stepped(Step.Local local, _) -> Optional.of(local.node());
      case JournalEvent.FrameSent sent -> Optional.of(sent.link().from());
      case JournalEvent.FrameUnsent unsent -> Optional.of(unsent.link().from());
      case JournalEvent.FrameDelivered delivered -> Optional.of(delivered.link().to());
      case JournalEvent.GossipEvent gossip -> Optional.of(gossip.node());
      case JournalEvent.DiscoveryContacted contacted -> Optional.of(contacted.node());
      case JournalEvent.BytesRejected rejected -> Optional.of(rejected.node());
      case JournalEvent.Warned warned -> Optional.of(warned.node()).filter(node -> !node.isEmpty());
      case JournalEvent.ClusterEvent _,
          JournalEvent.DiscoveryEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _ ->
          Optional.empty();
    };
  }
}
