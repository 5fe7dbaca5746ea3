package hearsay.ui.graph.model;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Comparisons that detect changes requiring a new graph layout.
public final class LayoutChanges {
  private LayoutChanges() {}

  /// Whether the rule, nodes, links, faults or discovery differ between two arbitrary snapshots.
  public static boolean differ(ClusterSnapshot one, ClusterSnapshot other) {
    return !one.topology().equals(other.topology())
        || one.rule() != other.rule()
        || !one.names().equals(other.names())
        || !Objects.equals(one.environment().sideNames(), other.environment().sideNames())
        || !Objects.equals(one.environment().discovery(), other.environment().discovery())
        || !one.nodes().keySet().equals(other.nodes().keySet())
        || !one.links().keySet().equals(other.links().keySet())
        || other.nodes().values().stream()
            .anyMatch(node -> hasChanged(one.nodes().get(node.name()), node))
        || other.links().values().stream()
            .anyMatch(link -> hasChanged(one.links().get(link.link()), link));
  }

  /// Whether the snapshots differ in a way that no journal entry records directly. This covers
  /// links to external nodes, partition sides and their titles, the room for gossip calls, and
  /// delay labels, which depend on the clock rate.
  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  public static boolean differImplicitly(ClusterSnapshot one, ClusterSnapshot other) {
    return one.links().size() != other.links().size()
        || !one.groups().equals(other.groups())
        || (other.groups().size() > 1
            && one.reachability() != other.reachability()
            && !one.seats().equals(other.seats()))
        || !one.rounds().mode().equals(other.rounds().mode())
        || !one.consistency().equals(other.consistency())
        || (one.trackedRequests() == null) != (other.trackedRequests() == null)
        || (one.clockRate() != other.clockRate()
            && other.links().values().stream()
                .map(LinkSnapshot::faults)
                .anyMatch(faults -> faults.latencyNanos() > 0 || faults.jitterNanos() > 0));
  }

  private static boolean hasChanged(@Nullable NodeSnapshot before, NodeSnapshot node) {
    return before == null || before.lifecycle() != node.lifecycle();
  }

  private static boolean hasChanged(@Nullable LinkSnapshot before, LinkSnapshot link) {
    return before == null || !before.faults().equals(link.faults());
  }

  public static boolean affectsLayout(JournalEvent event) {
    return switch (event) {
      case JournalEvent.ClusterStarted _,
          JournalEvent.DiscoveryStarted _,
          JournalEvent.DiscoveryStopped _,
          JournalEvent.NodeStarted _,
          JournalEvent.NodeCrashed _,
          JournalEvent.NodeFailed _,
          JournalEvent.NodeRemoved _,
          JournalEvent.TopologyChanged _,
          JournalEvent.LinkFaultsChanged _ ->
          true;
      case JournalEvent.NodeEvent _,
          JournalEvent.ClusterEvent _,
          JournalEvent.DiscoveryEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.LinkEvent _ ->
          false;
    };
  }
}
