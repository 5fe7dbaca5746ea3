package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayTest {
  @ParameterizedTest
  @CsvSource({"TREE, 12, true", "TREE, 13, false", "PULL, 100, true", "PULL, 101, false"})
  @Tag("long")
  void aRunCanBeReplayedUpToTheSizeOfAStory(GossipStyle style, int nodes, boolean fits)
      throws IOException {
    var cluster =
        Cluster.start(ClusterSettings.of(5).withTopology(Topology.RING).withHost(new MemoryHost()));
    try (var run = RunController.headless(cluster)) {
      StepRunner.perform(cluster, new Step.SetGossip(GossipMode.of(style)));
      StepRunner.perform(cluster, new Step.Join(nodes - 5));

      assertThat(Replay.of(run.script().live(), 2).isPresent()).isEqualTo(fits);
    }
  }
}
