package hearsay.viz.graph;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import java.util.List;

/// The links of a moment, for tests that draw them once.
final class DrawnLinks {
  private DrawnLinks() {}

  static LinkFrame of(
      ClusterSnapshot snapshot, CardPlan plan, List<Group> groups, LinkFrames.Interest interest) {
    return LinkFrames.of(snapshot, LinkFrames.pairs(snapshot, plan), plan, groups, interest);
  }
}
