package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoundsVerdictTest {
  private static Cluster start(int nodes, GossipMode mode) throws IOException {
    return Cluster.start(
        new ClusterSettings(nodes, Rule.PN, Topology.MESH, 0, 7)
            .withHost(new MemoryHost())
            .withGossipMode(mode));
  }

  private static Verdict after(Step step, Cluster cluster) throws IOException {
    StepRunner.perform(cluster, step);
    cluster.rounds().finishGossip();
    return Verdict.of(cluster.journal().latest());
  }

  @Test
  void aDeadRumourIsNotSpreadingAndPullRepairsItsResidue() throws IOException {
    var mode = new GossipMode(GossipStyle.PUSH, 1, 1);
    int reached = new GossipSimulation(mode, 12, 0).run(7).informed().getLast();
    try (var cluster = start(12, mode)) {
      assertThat(after(new Step.Operate("n1", 1), cluster))
          .isEqualTo(new Verdict.Stalled(12 - reached, 12, true));
      assertThat(after(new Step.SetGossip(GossipMode.of(GossipStyle.PULL)), cluster))
          .matches(Verdict::isConverged);
    }
  }

  @Test
  void pullStallsOnAOneWayLinkThatPushCanCross() throws IOException {
    try (var cluster = start(2, GossipMode.of(GossipStyle.PULL))) {
      StepRunner.perform(cluster, new Step.Cut(Set.of(new Link("n2", "n1"))));
      assertThat(after(new Step.Operate("n1", 1), cluster))
          .isEqualTo(new Verdict.Stalled(1, 2, false));
      assertThat(after(new Step.SetGossip(GossipMode.of(GossipStyle.PUSH)), cluster))
          .matches(Verdict::isConverged);
    }
  }
}
