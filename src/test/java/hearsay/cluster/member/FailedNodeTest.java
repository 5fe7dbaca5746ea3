package hearsay.cluster.member;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An error of this program in one node of a real cluster.
class FailedNodeTest {
  private Cluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = Clusters.start(3);
    awaitConverged(cluster, 0);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aNodeThatAnErrorStoppedIsNeitherCrashedNorPassedOver() {
    cluster.operate("n2", 1).join();
    awaitConverged(cluster, 1);

    breakNode("n2");

    assertThat(now().node("n2").orElseThrow().lifecycle()).isEqualTo(Lifecycle.FAILED);
    assertThat(Clusters.events(cluster, JournalEvent.NodeCrashed.class)).isEmpty();
    assertThat(Verdict.of(now()))
        .isEqualTo(new Verdict.StoppedByError(List.of("n2"), Map.of(), Map.of()));
  }

  @Test
  void whatOnlyItHeldWithoutALogIsNamedAsLost() {
    cluster.linkEditor().partition(List.of(Set.of("n2")));
    cluster.operate("n2", 3).join();

    breakNode("n2");

    assertThat(Verdict.of(now()))
        .isEqualTo(
            new Verdict.StoppedByError(List.of("n2"), Map.of(), Map.of("n2", new Tally(3, 0))));
  }

  @Test
  void itCanBeStartedAgain() throws IOException {
    cluster.operate("n1", 1).join();
    awaitConverged(cluster, 1);
    breakNode("n2");

    cluster.restart("n2");

    awaitConverged(cluster, 1);
    assertThat(cluster.isRunning("n2")).isTrue();
  }

  /// No core knows what to do with no event at all.
  @SuppressWarnings("NullAway")
  private void breakNode(String node) {
    cluster.member(node).offer(null);
    eventually().until(() -> now().failed().stream().anyMatch(down -> down.name().equals(node)));
  }

  private ClusterSnapshot now() {
    return cluster.journal().latest();
  }
}
