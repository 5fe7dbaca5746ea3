package hearsay.engine.node.quorum;

import static hearsay.engine.node.quorum.ConsistencyLevel.ALL;
import static hearsay.engine.node.quorum.ConsistencyLevel.MAJORITY;
import static hearsay.engine.node.quorum.ConsistencyLevel.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.Message;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The textbook cases of what quorums do and do not guarantee.
class QuorumGuaranteesTest {
  private final ManualCluster cluster = new ManualCluster(3);
  private final ManualCluster.Node a = cluster.nodes.get(0);
  private final ManualCluster.Node b = cluster.nodes.get(1);
  private final ManualCluster.Node c = cluster.nodes.get(2);

  @Test
  void localReadMissesAWriteAtAnotherNode() {
    assertEquals(Phase.CONFIRMED, cluster.phase(a.write(1, ONE)));
    assertEquals(0, cluster.result(b.read(ONE)));
    assertEquals(List.of(), cluster.inFlight);
  }

  @Test
  void overlappingReadSeesTheWriteAndRepairsTheStaleReplica() {
    long write = a.write(1, MAJORITY);
    cluster.exchange(a, b);
    assertEquals(Phase.CONFIRMED, cluster.phase(write));
    assertEquals(0, c.value());
    long read = b.read(MAJORITY);
    cluster.exchange(b, c);
    assertEquals(1, cluster.result(read));
    assertEquals(1, c.value());
  }

  @Test
  void minorityTimesOutButItsWriteAndTheRetryBothCountAfterTheHeal() {
    var five = new ManualCluster(5);
    var nodes = five.nodes;
    long majority = nodes.get(0).write(10, MAJORITY);
    five.exchange(nodes.get(0), nodes.get(1), nodes.get(2));
    long minority = nodes.get(3).write(1, MAJORITY);
    long read = nodes.get(3).read(MAJORITY);
    five.exchange(nodes.get(3), nodes.get(4));
    five.advance(ManualCluster.TIMEOUT_NANOS);
    assertEquals(Phase.CONFIRMED, five.phase(majority));
    assertEquals(Phase.TIMED_OUT, five.phase(minority));
    assertEquals(2, five.status(minority).answers());
    assertEquals(Phase.TIMED_OUT, five.phase(read));
    assertNull(five.status(read).state());

    five.startGossip();
    nodes.forEach(node -> assertEquals(11, node.value()));
    nodes.get(3).write(1, MAJORITY);
    five.deliver(_ -> true);
    nodes.forEach(node -> assertEquals(12, node.value()));
  }

  @ParameterizedTest
  @CsvSource({"majority, 0", "linearizable, 1"})
  void onlyALinearizableReadPreventsNewThenOld(String name, int secondValue) {
    var level = ConsistencyLevel.parse(name).orElseThrow();
    a.write(1, ONE);
    long first = a.read(level);
    cluster.deliver(packet -> packet.to() != c && !isRepair(packet.message()));
    assertEquals(1, cluster.result(first));
    long second = c.read(level);
    cluster.exchange(b, c);
    assertEquals(secondValue, cluster.result(second));
  }

  private static boolean isRepair(Message message) {
    return message instanceof Message.ReadRepair(var entries) && !entries.isEmpty();
  }

  @Test
  void confirmedWriteIsMissedAfterARestartWithoutALog() {
    long write = a.write(1, MAJORITY);
    cluster.exchange(a, b);
    assertEquals(Phase.CONFIRMED, cluster.phase(write));
    b.start(RecoveredState.none(Rule.PN));
    long read = b.read(MAJORITY);
    cluster.exchange(b, c);
    assertEquals(0, cluster.result(read));
  }

  @Test
  void majoritiesStillSellTheLastTicketTwice() {
    a.write(1, ALL);
    cluster.exchange(a, b, c);
    var checks = List.of(a.read(MAJORITY), b.read(MAJORITY));
    cluster.exchange(a, b, c);
    checks.forEach(check -> assertEquals(1, cluster.result(check)));
    var sales = List.of(a.write(-1, MAJORITY), b.write(-1, MAJORITY));
    cluster.exchange(a, b, c);
    sales.forEach(sale -> assertEquals(Phase.CONFIRMED, cluster.phase(sale)));
    assertEquals(-1, c.value());
  }

  @ParameterizedTest
  @CsvSource({"majority, 10", "linearizable, 11"})
  void onlyLinearizableReadsOrderConcurrentWrites(String name, int secondValue) {
    var level = ConsistencyLevel.parse(name).orElseThrow();
    a.write(1, ONE);
    c.write(10, ONE);
    long first = a.read(level);
    long second = c.read(level);
    cluster.deliver(packet -> packet.from() == b || packet.to() == b);
    assertEquals(1, cluster.result(first));
    assertEquals(secondValue, cluster.result(second));
  }
}
