package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuccessionTest {
  private static final ClusterSettings THREE = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);

  @Test
  void aRunEndsBeforeItsTeardownButAfterItsLastClick() throws Exception {
    try (var old = Cluster.start(THREE)) {
      var succession = new ClusterReplacement(List.of(old));
      succession.start(() -> Cluster.start(THREE)).close();

      old.crash("n3");
      assertThat(succession.finalSnapshot(old.journal().latest()).down()).isEmpty();

      old.operate("n1", 1).join();
      await().until(() -> old.journal().latest().operations().increments().signum() > 0);
      assertThat(succession.finalSnapshot(old.journal().latest()).operations().increments())
          .isOne();
    }
  }

  @Test
  void whatIsKeptOfARunLacksTheTeardownThatTheWindowSaw() throws Exception {
    var old = Cluster.start(THREE);
    try (var running = new RunningCluster(old)) {
      running.replace(
          "",
          () -> {
            old.crash("n3");
            return Cluster.start(THREE);
          },
          reason -> {});
      await().pollInSameThread().until(() -> !running.read().snapshot().down().isEmpty());
      await().pollInSameThread().until(running::runCallbacks);

      assertThat(running.ended().orElseThrow().last().down()).isEmpty();
    }
  }
}
