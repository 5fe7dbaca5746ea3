package hearsay.engine.node.quorum;

import static hearsay.engine.node.quorum.ConsistencyLevel.ALL;
import static hearsay.engine.node.quorum.ConsistencyLevel.MAJORITY;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.node.Event;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaListTest {
  private final ManualCluster cluster = new ManualCluster(3);
  private final ManualCluster.Node a = cluster.nodes.get(0);
  private final ManualCluster.Node b = cluster.nodes.get(1);
  private final ManualCluster.Node c = cluster.nodes.get(2);

  private static void list(ManualCluster.Node node, PeerAddress... replicas) {
    node.step(new Event.ReplicasChanged(ReplicaSet.of(List.of(replicas))));
  }

  @Test
  void replicaListedUnderTwoOtherNamesCountsOnce() {
    var first = new PeerAddress("b.example", c.address.port());
    var second = new PeerAddress("b2.example", c.address.port());
    list(a, a.address, first, second);
    a.step(new Event.PeerRenamed(first, b.address));
    a.step(new Event.PeerRenamed(second, b.address));

    long write = a.write(1, ALL);
    cluster.exchange(a, b);

    assertThat(cluster.status(write).answers()).isEqualTo(2);
    assertThat(cluster.status(write).required()).isEqualTo(3);
  }

  @Test
  void listedAddressGetsItsPlaceBackFromAnotherNode() {
    var stranger = new PeerAddress("stranger.example", b.address.port());
    a.step(new Event.PeerRenamed(c.address, stranger));
    c.write(1, MAJORITY);
    cluster.exchange(a, c);

    long write = a.write(1, MAJORITY);
    cluster.exchange(a, c);

    assertThat(cluster.phase(write)).isEqualTo(Phase.CONFIRMED);
  }

  @Test
  void timeoutNamesReplicasWithOtherLists() {
    cluster.startGossip();
    list(b);
    list(c, a.address, c.address);

    long write = a.write(1, ALL);
    cluster.exchange(a, b, c);
    cluster.advance(ManualCluster.TIMEOUT_NANOS);

    assertThat(cluster.status(write).reason().toString())
        .contains(
            Detail.of("quorum.timed_out", 2, 3).toString(),
            Detail.of("quorum.no_list", b.address).toString(),
            Detail.of("quorum.other_size", c.address, 2, 3).toString());
  }

  @Test
  void timeoutNamesOnlyTheSilentReplica() {
    long write = a.write(1, ALL);
    cluster.exchange(a, b);
    cluster.advance(ManualCluster.TIMEOUT_NANOS);

    assertThat(cluster.status(write).reason().toString())
        .contains(c.address.toString())
        .doesNotContain(b.address.toString());
  }

  @Test
  void replicaThatHasAnsweredIsNotPausedByLostConnections() {
    a.write(1, ALL);
    cluster.exchange(a, b, c);
    for (int i = 0; i < 3; i++) {
      a.write(1, MAJORITY);
      cluster.exchange(a, b);
      a.step(new Event.ConnectionLost(c.address));
    }

    long write = a.write(1, ALL);
    cluster.exchange(a, b, c);

    assertThat(cluster.phase(write)).isEqualTo(Phase.CONFIRMED);
  }
}
