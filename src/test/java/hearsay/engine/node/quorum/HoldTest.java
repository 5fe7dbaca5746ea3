package hearsay.engine.node.quorum;

import static hearsay.engine.node.quorum.ConsistencyLevel.LINEARIZABLE;
import static hearsay.engine.node.quorum.ConsistencyLevel.MAJORITY;
import static hearsay.engine.node.quorum.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.MessageKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// In each test, replica b holds its state for the second round of a read at a.
class HoldTest {
  private final ManualCluster cluster = new ManualCluster(3);
  private final ManualCluster.Node a = cluster.nodes.get(0);
  private final ManualCluster.Node b = cluster.nodes.get(1);
  private final ManualCluster.Node c = cluster.nodes.get(2);
  private long read;

  @BeforeEach
  void startSecondRound() {
    a.write(1, ONE);
    read = a.read(LINEARIZABLE);
    cluster.deliver(packet -> packet.to() == b);
    cluster.deliver(MessageKind.READ_REPLY);
    cluster.deliver(packet -> packet.to() == b);
    cluster.inFlight.removeIf(packet -> packet.to() == c);
  }

  private void exchangeWithoutReader() {
    cluster.deliver(packet -> packet.from() != a && packet.to() != a);
  }

  @Test
  void newWriteIsConfirmedOnlyAfterTheRead() {
    long write = c.write(10, MAJORITY);
    exchangeWithoutReader();
    assertThat(cluster.phase(write)).isEqualTo(Phase.WAITING);

    cluster.deliver(packet -> packet.from() == b || packet.to() == b);

    assertThat(cluster.result(read)).isEqualTo(1);
    assertThat(cluster.phase(write)).isEqualTo(Phase.CONFIRMED);
  }

  @Test
  void holdExpiresWithoutItsReaderAndPostponedReadSeesLocalWrites() {
    b.write(10, ONE);
    long other = c.read(MAJORITY);
    exchangeWithoutReader();
    assertThat(cluster.phase(other)).isEqualTo(Phase.WAITING);

    cluster.advance(Responder.MAX_HOLD_NANOS);
    exchangeWithoutReader();

    assertThat(cluster.result(other)).isEqualTo(11);
  }

  @Test
  void laterReadDoesNotUseTheAgreementInProgress() {
    long later = a.read(LINEARIZABLE);

    cluster.deliver(packet -> packet.to() == a);

    assertThat(cluster.result(read)).isEqualTo(1);
    assertThat(cluster.phase(later)).isEqualTo(Phase.WAITING);
    cluster.exchange(a, b);
    assertThat(cluster.result(later)).isEqualTo(1);
  }
}
