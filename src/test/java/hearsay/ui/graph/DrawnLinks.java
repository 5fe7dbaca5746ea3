package hearsay.ui.graph;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.model.CardPlan;

/// The links of a moment, for tests that draw them once.
public final class DrawnLinks {
  private DrawnLinks() {}

  public static LinkFrame of(
      ClusterSnapshot snapshot, CardPlan plan, LinkFrames.Emphasis interest) {
    return LinkFrames.of(snapshot, LinkFrames.pairs(snapshot, plan), plan, interest);
  }
}
