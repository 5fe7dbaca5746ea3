package hearsay.engine.node.quorum;

import static hearsay.engine.node.quorum.ConsistencyLevel.ALL;
import static hearsay.engine.node.quorum.ConsistencyLevel.LINEARIZABLE;
import static hearsay.engine.node.quorum.ConsistencyLevel.MAJORITY;
import static hearsay.engine.node.quorum.ConsistencyLevel.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Event;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatorTest {
  private final ManualCluster cluster = new ManualCluster(3);
  private final ManualCluster.Node a = cluster.nodes.get(0);
  private final ManualCluster.Node b = cluster.nodes.get(1);
  private final ManualCluster.Node c = cluster.nodes.get(2);

  @Test
  void writeTakesOneRoundTripAndDuplicatesCountOnce() {
    long write = a.write(1, ALL);
    cluster.deliver(MessageKind.WRITE);
    cluster.inFlight.add(cluster.inFlight.getFirst());
    cluster.deliver(packet -> packet.from() == b);
    assertEquals(2, cluster.status(write).answers());
    cluster.deliver(MessageKind.WRITE_ACK);
    assertEquals(Phase.CONFIRMED, cluster.phase(write));
    assertEquals(List.of(), cluster.inFlight);
    assertEquals(List.of(), b.core.peers());
    assertEquals(Long.MAX_VALUE, a.core.nextWakeNanos());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void repliesToEarlierRequestsDoNotCount(boolean isRestarted) {
    a.write(1, MAJORITY);
    a.read(MAJORITY);
    cluster.deliver(packet -> packet.from() == a);
    if (isRestarted) {
      a.start(RecoveredState.none(Rule.PN));
    }
    var later = List.of(a.write(1, MAJORITY), a.read(MAJORITY), a.read(LINEARIZABLE));
    cluster.deliver(packet -> packet.to() == a);
    later.forEach(id -> assertEquals(1, cluster.status(id).answers()));
  }

  @Test
  @Tag("long")
  void pendingWritesAreBatchedAndBounded() {
    long last = 0;
    for (int i = 0; i < Coordinator.MAX_PENDING; i++) {
      last = a.write(1, MAJORITY);
    }
    assertEquals(2 * RequestStream.MAX_IN_FLIGHT, cluster.inFlight.size());
    assertRefused("quorum.busy", a.read(MAJORITY));
    cluster.exchange(a, b);
    assertEquals(Phase.CONFIRMED, cluster.phase(last));
    assertEquals(Coordinator.MAX_PENDING, b.value());
    assertEquals(0, a.core.pendingQuorums());
  }

  @Test
  void healedLinkGetsTheRequestAgainAtOnce() {
    long write = a.write(1, MAJORITY);
    cluster.inFlight.clear();
    a.step(new Event.LinkOpened(b.address));
    cluster.exchange(a, b);
    assertEquals(Phase.CONFIRMED, cluster.phase(write));
  }

  @Test
  void requestsPauseForAReplicaThatKeepsClosingTheConnection() {
    for (int i = 0; i < 2; i++) {
      a.write(1, MAJORITY);
      cluster.exchange(a, b);
      a.step(new Event.ConnectionLost(c.address));
    }
    long write = a.write(1, ALL);
    cluster.exchange(a, b, c);
    assertEquals(0, c.value());
    cluster.advance(ManualCluster.TIMEOUT_NANOS / 2);
    cluster.exchange(a, b, c);
    assertEquals(Phase.CONFIRMED, cluster.phase(write));
  }

  @Test
  void onlyADifferentReplicaSetAbortsPendingRequests() {
    long write = a.write(1, MAJORITY);
    a.step(new Event.ReplicasChanged(ReplicaSet.of(cluster.addresses().reversed())));
    assertEquals(Phase.WAITING, cluster.phase(write));
    a.step(new Event.ReplicasChanged(ReplicaSet.of(List.of(a.address))));
    assertEquals(Phase.ABORTED, cluster.phase(write));
    assertEquals(1, cluster.result(a.read(LINEARIZABLE)));
  }

  @Test
  void aliasesCountOnce() {
    var spelling = new PeerAddress("LOCALHOST", a.address.port());
    var alias = new PeerAddress("b.example", b.address.port());
    a.step(
        new Event.ReplicasChanged(ReplicaSet.of(List.of(spelling, a.address, alias, b.address))));
    long read = a.read(LINEARIZABLE);
    a.step(new Event.PeerRenamed(spelling, a.address));
    assertEquals(1, cluster.status(read).answers());
    long write = a.write(1, ALL);
    cluster.exchange(a, b);
    assertEquals(Phase.WAITING, cluster.phase(write));
    a.step(new Event.PeerRenamed(alias, b.address));
    assertEquals(3, a.core.replicas().size());
    assertEquals(2, cluster.status(write).answers());
    assertEquals(Phase.WAITING, cluster.phase(write));
  }

  @Test
  void replicaWithoutALinkCountsTowardsNButIsNotContacted() {
    a.step(new Event.ReplicasChanged(ReplicaSet.of(cluster.addresses()), true));
    a.step(new Event.PeersLearned(List.of(b.address)));
    long write = a.write(1, ALL);
    cluster.exchange(a, b, c);
    assertEquals(2, cluster.status(write).answers());
    assertEquals(3, cluster.status(write).required());
  }

  @Test
  void senderOutsideTheReplicaSetGetsNoAnswer() {
    b.step(new Event.ReplicasChanged(ReplicaSet.of(List.of(b.address, c.address))));
    long read = a.read(MAJORITY);
    cluster.exchange(a, b);
    assertEquals(1, cluster.status(read).answers());
  }

  @Test
  void writeIncludesTheOldEntryAfterAChangeOfReplicaId() {
    a.write(1, ONE);
    var higher = PnCounter.of(a.core.actor(), new Tally(5, 0));
    a.step(new Event.FrameReceived(c.address, new Message.Delta(higher)));
    a.confirm(MAJORITY);
    cluster.exchange(a, b);
    assertEquals(5, b.value());
  }

  @Test
  void largeStateCountsOnlyWithAllPagesAndIsWrittenBack() {
    int size = Codec.MAX_ENTRIES_PER_PAGE + 1;
    var state = new PnCounterBuilder(size);
    IntStream.range(0, size).forEach(i -> state.add(new ActorId("old", i), 1, 0));
    b.startWithLog(state.build());
    long read = a.read(MAJORITY);
    cluster.deliver(packet -> packet.to() != c && packet.message().size() <= 1);
    assertEquals(Phase.WAITING, cluster.phase(read));
    cluster.exchange(a, b);
    assertEquals(size, cluster.result(read));

    long linearizable = a.read(LINEARIZABLE);
    cluster.exchange(a, c);
    assertEquals(size, cluster.result(linearizable));
    assertEquals(2, cluster.status(linearizable).round());
  }

  @Test
  void impossibleRequestsAreRefusedWithAReason() {
    assertRefused("quorum.impossible", a.read(ConsistencyLevel.of(4)));
    assertRefused("quorum.read_only", a.confirm(LINEARIZABLE));
    a.step(new Event.ReplicasChanged(ReplicaSet.NONE));
    assertRefused("quorum.no_replicas", a.read(ALL));
    b.start(RecoveredState.none(Rule.VERSIONED));
    assertRefused("quorum.unsupported", b.read(MAJORITY));
    assertEquals(0, cluster.result(b.read(ONE)));
  }

  private void assertRefused(String key, long id) {
    assertEquals(Phase.REFUSED, cluster.phase(id));
    assertTrue(cluster.status(id).reason().hasKey(key), key);
  }
}
