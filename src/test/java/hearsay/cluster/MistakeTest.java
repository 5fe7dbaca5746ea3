package hearsay.cluster;

import static hearsay.base.text.Wording.VERDICT;
import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.link.Partitions;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What becomes of a cluster that breaks a law, on real sockets, and whether the verdict says so.
class MistakeTest {
  private Cluster cluster;

  private void start(InjectedBug mistake, int nodes, Topology topology) throws IOException {
    var settings = new ClusterSettings(nodes, Rule.PN, topology, 0, 1);
    cluster = Cluster.start(settings.withBug(mistake));
    assertThat(cluster.journal().latest().environment().bug()).isEqualTo(mistake);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private Verdict verdict() {
    return Verdict.of(cluster.journal().latest());
  }

  private void bothCountWhileApart() {
    cluster.linkEditor().sever(Partitions.isolate("n1", cluster.links()).links());
    cluster.operate("n1", 1).join();
    cluster.operate("n2", 1).join();
    cluster.linkEditor().healAll();
  }

  @Test
  void whatIsAddedUpIsCountedAgainAndAgain() throws IOException {
    start(InjectedBug.ADDITION, 2, Topology.MESH);

    cluster.operate("n1", 1).join();
    eventually().until(() -> cluster.state("n2").asCounter().value().signum() > 0);
    cluster.operate("n1", 1).join();

    eventually().until(() -> verdict() instanceof Verdict.AgreeButWrong);
    assertThat(((Verdict.AgreeButWrong) verdict()).value()).isGreaterThan(BigInteger.TWO);
  }

  @Test
  void ofTwoWhoCountAtOnceTheLargerSumKeepsOne() throws IOException {
    start(InjectedBug.SUMS, 3, Topology.MESH);

    bothCountWhileApart();

    eventually().until(() -> verdict() instanceof Verdict.AgreeButWrong);
    assertThat(verdict().text()).isEqualTo(VERDICT.text("wrong", 1, 2));
  }

  @Test
  void theLastWriterUndoesWhatItHadNotHeardOf() throws IOException {
    start(InjectedBug.CLOCK, 3, Topology.MESH);

    bothCountWhileApart();

    var wrong =
        new Verdict.AgreeButWrong(BigInteger.ONE, BigInteger.TWO, Map.of("n1", new Tally(1, 0)));
    eventually().untilAsserted(() -> assertThat(verdict()).isEqualTo(wrong));
  }

  @Test
  void newsThatNobodyForwardsEndsAtTheNeighbours() throws IOException {
    start(InjectedBug.SILENCE, 3, Topology.LINE);

    cluster.operate("n1", 1).join();

    var standstill = new Verdict.Diverged(BigInteger.ZERO, BigInteger.ONE, BigInteger.ONE);
    eventually().untilAsserted(() -> assertThat(verdict()).isEqualTo(standstill));
    assertThat(cluster.state("n2").asCounter().value()).isEqualTo(BigInteger.ONE);
    assertThat(cluster.state("n3").asCounter().value()).isEqualTo(BigInteger.ZERO);
  }

  @Test
  void whatIsAcknowledgedBeforeItIsOnDiskDiesWithTheNode() throws IOException {
    start(InjectedBug.EARLY_ACK, 2, Topology.MESH);
    cluster.linkEditor().sever(Partitions.isolate("n1", cluster.links()).links());

    cluster.operate("n1", 1).join();
    cluster.crash("n1");
    cluster.restart("n1");

    var lost =
        new Verdict.AgreeButWrong(BigInteger.ZERO, BigInteger.ONE, Map.of("n1", new Tally(1, 0)));
    eventually().untilAsserted(() -> assertThat(verdict()).isEqualTo(lost));
  }

  @Test
  void amnesiaIsAMistakeLikeTheOthers() throws IOException {
    start(InjectedBug.AMNESIA, 2, Topology.MESH);

    cluster.setAmnesia(false);

    assertThat(cluster.journal().latest().environment().bug()).isEqualTo(InjectedBug.NONE);
  }

  @Test
  void aClusterWithoutCrossingClicksLooksRightUnderAWrongRule() throws IOException {
    start(InjectedBug.CLOCK, 3, Topology.MESH);

    cluster.operate("n1", 1).join();
    awaitConverged(cluster, 1);
    cluster.operate("n2", 1).join();

    awaitConverged(cluster, 2);
  }
}
