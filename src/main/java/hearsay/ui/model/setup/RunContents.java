package hearsay.ui.model.setup;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;

/// What a run holds that a fresh cluster would not.
final class RunContents {
  private RunContents() {}

  /// Whether the run has no updates, faults or external nodes.
  static boolean isEmpty(ClusterSnapshot now) {
    return now.operations().acknowledged().isEmpty()
        && now.requests().open().isEmpty()
        && now.down().isEmpty()
        && !hasWrongClock(now)
        && now.nodes().values().stream().noneMatch(NodeSnapshot::isExternal)
        && now.links().values().stream().allMatch(link -> link.faults().equals(LinkFaults.NONE));
  }

  private static boolean hasWrongClock(ClusterSnapshot now) {
    return now.nodes().values().stream().anyMatch(node -> node.clockOffsetMillis() != 0);
  }
}
