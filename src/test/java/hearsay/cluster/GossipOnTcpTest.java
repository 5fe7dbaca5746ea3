package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Settling;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Real nodes give the simulator's curve, whichever thread or socket is first.
@Tag("long")
class GossipOnTcpTest {
  @ParameterizedTest
  @CsvSource({
    "5, PUSH, 1, 0, PN",
    "5, PULL, 1, 0, PN",
    "5, PUSH_PULL, 16, 0, PN",
    "5, PUSH, 1, 1, PN",
    "30, PUSH, 1, 0, VERSIONED",
    "30, PULL, 2, 0, VERSIONED",
    "30, PUSH_PULL, 1, 0, VERSIONED",
    "30, PUSH, 2, 2, PN",
    "100, PUSH, 1, 0, PN",
    "100, PULL, 1, 0, PN",
    "100, PUSH_PULL, 1, 0, PN",
    "100, PUSH, 1, 1, PN",
    "100, PUSH, 16, 3, PN"
  })
  @Sweep.Sample(every = 2)
  void realNodesGiveTheSimulatorsCurve(
      int nodes, GossipStyle style, int fanout, int stopAfter, Rule rule) throws IOException {
    var mode = new GossipMode(style, fanout, stopAfter);
    for (long seed = 1; seed <= 2; seed++) {
      // The first run has no message delay. The second skips a long one.
      var settings =
          new ClusterSettings(nodes, rule, Topology.MESH, (seed - 1) * Pace.MAX_HOP_NANOS, seed);
      try (var cluster = Cluster.start(settings.withGossipMode(mode))) {
        StepRunner.perform(cluster, new Step.Operate("n1", 1));
        if (settings.hopNanos() > 0) {
          cluster.rounds().finishGossip();
        }
        assertThat(
                settings
                    .host()
                    .scheduler()
                    .await(
                        () -> Settling.isSettled(cluster.journal().latest()),
                        Duration.ofMinutes(2)))
            .isTrue();

        var curve = cluster.journal().latest().rounds().curve().orElseThrow();
        var simulated = new GossipSimulation(mode, nodes, 0).run(seed);
        assertThat(curve.informed()).as("seed %d", seed).isEqualTo(simulated.informed());
        if (rule == Rule.PN) {
          assertThat(curve.last().messages()).as("seed %d", seed).isEqualTo(simulated.messages());
        }
      }
    }
  }
}
