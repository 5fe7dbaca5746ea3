package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Operation;
import hearsay.engine.rule.TestRules;
import hearsay.journal.event.Step;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node with a custom rule has its own thread, and ignores messages from unknown senders. In
/// these tests, that thread first runs when a message is already in the new node's mailbox.
class NodeStartTest {
  private static final Step.Deliver DELIVERY = new Step.Deliver("m1", "n2");

  private final MemoryHost host = new MemoryHost();
  private Cluster cluster;
  private @Nullable Cluster resumed;

  @BeforeEach
  void leaveAMessageWaiting() throws IOException {
    cluster =
        Cluster.start(
            Clusters.settings(2).withHost(host).withRule(TestRules.counter()).withManual(true));
    cluster.operate("n1", Operation.of(1)).join();
    cluster.time().pause(); // so that gossip cannot make up for an ignored message
    host.deferSpawnedTasks(true);
  }

  @AfterEach
  void close() {
    host.deferSpawnedTasks(false);
    cluster.close();
    if (resumed != null) {
      resumed.close();
    }
  }

  @Test
  void aRestartedNodeMergesItsWaitingMessageWhenManualModeEnds() throws IOException {
    cluster.crash("n2");
    cluster.restart("n2");

    cluster.manual().setOn(false);
    host.scheduler().sleep(Duration.ZERO);

    assertThat(Clusters.value(cluster, "n2")).isEqualTo(1);
  }

  @Test
  void aRestartedNodeMergesAMessageThatIsDeliveredAtOnce() throws IOException {
    cluster.crash("n2");
    cluster.restart("n2");

    cluster.manual().play(DELIVERY);

    assertThat(Clusters.value(cluster, "n2")).isEqualTo(1);
  }

  @Test
  void aResumedNodeMergesAMessageThatIsDeliveredAtOnce() throws IOException {
    resumed = Clusters.resume(cluster.journal(), cluster.settings());

    resumed.manual().play(DELIVERY);

    assertThat(Clusters.value(resumed, "n2")).isEqualTo(1);
  }
}
