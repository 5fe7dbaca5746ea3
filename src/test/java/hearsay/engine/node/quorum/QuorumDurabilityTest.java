package hearsay.engine.node.quorum;

import static hearsay.engine.node.quorum.ConsistencyLevel.LINEARIZABLE;
import static hearsay.engine.node.quorum.ConsistencyLevel.MAJORITY;
import static hearsay.engine.node.quorum.ConsistencyLevel.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.Event;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.Message;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumDurabilityTest {
  private final ManualCluster cluster = new ManualCluster(3);
  private final ManualCluster.Node a = cluster.nodes.get(0);
  private final ManualCluster.Node b = cluster.nodes.get(1);
  private final ManualCluster.Node c = cluster.nodes.get(2);

  private void gossip(ManualCluster.Node from, ManualCluster.Node to) {
    to.step(
        new Event.FrameReceived(from.address, new Message.Delta((PnCounter) from.core.state())));
    cluster.inFlight.clear();
  }

  private void finishLogWrite() {
    b.step(new Event.Persisted());
    cluster.exchange(a, b);
  }

  @Test
  void writeKnownFromGossipIsConfirmedOnlyOnceOnDisk() {
    b.startWithLog(PnCounter.empty());
    a.write(1, ONE);
    gossip(a, b);
    long write = a.confirm(MAJORITY);
    cluster.exchange(a, b);
    assertEquals(Phase.WAITING, cluster.phase(write));
    finishLogWrite();
    assertEquals(Phase.CONFIRMED, cluster.phase(write));
    assertFalse(b.core.isPersisting());
  }

  @Test
  void writeThatArrivesDuringALogWriteWaitsForTheNextOne() {
    b.startWithLog(PnCounter.empty());
    long first = a.write(1, MAJORITY);
    long second = a.write(1, MAJORITY);
    cluster.exchange(a, b);
    finishLogWrite();
    assertEquals(Phase.CONFIRMED, cluster.phase(first));
    assertEquals(Phase.WAITING, cluster.phase(second));
    finishLogWrite();
    assertEquals(Phase.CONFIRMED, cluster.phase(second));
  }

  @Test
  void replyContainsOnlyWhatIsOnDisk() {
    b.startWithLog(PnCounter.empty());
    c.write(1, ONE);
    gossip(c, b);
    long read = a.read(MAJORITY);
    cluster.exchange(a, b);
    c.write(10, ONE);
    gossip(c, b);
    finishLogWrite();
    assertEquals(1, cluster.result(read));
  }

  @Test
  void readerCountsItselfOnlyOnceItsStateIsOnDisk() {
    b.startWithLog(PnCounter.empty());
    a.write(1, ONE);
    long read = b.read(LINEARIZABLE);
    cluster.exchange(a, b);
    assertEquals(Phase.WAITING, cluster.phase(read));
    finishLogWrite();
    assertEquals(1, cluster.result(read));
  }

  @Test
  void failedLogWriteConfirmsNothingAndWaitsForARetry() {
    b.startWithLog(PnCounter.empty());
    long write = a.write(1, MAJORITY);
    cluster.exchange(a, b);
    b.step(new Event.PersistFailed("full", false));
    assertEquals(List.of(), cluster.inFlight);
    assertFalse(b.core.isPersisting());
    cluster.advance(ManualCluster.TIMEOUT_NANOS / 2);
    cluster.exchange(a, b);
    finishLogWrite();
    assertEquals(Phase.CONFIRMED, cluster.phase(write));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void localOperationFollowsTheLogWriteForAnotherNode(boolean isWritten) {
    b.startWithLog(PnCounter.empty());
    a.write(1, MAJORITY);
    cluster.exchange(a, b);
    b.step(new Event.Operate(10, 0));
    b.step(isWritten ? new Event.Persisted() : new Event.PersistFailed("full", false));
    assertEquals(1, b.value());
    finishLogWrite();
    assertEquals(11, b.value());
    b.confirm(MAJORITY);
    assertFalse(b.core.isPersisting(), "the writer needs no second log write");
  }
}
