package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nodes of other processes take no part in gossip rounds.
@Tag("long")
class RoundsAndExternalNodesTest {
  private static final GossipMode PULL = GossipMode.of(GossipStyle.PULL);
  private static final PnCounter UPDATE = PnCounter.empty().plus(new ActorId("guest", 1), 5, 0);

  private Cluster cluster;
  private ServerSocket listener;
  private Socket socket;

  @BeforeEach
  void connect() throws IOException {
    cluster = Cluster.start(ClusterSettings.of(2).withGossipMode(PULL));
    listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    socket = new Socket(InetAddress.getLoopbackAddress(), cluster.address("n1").port());
  }

  @AfterEach
  void close() throws IOException {
    socket.close();
    cluster.close();
    listener.close();
  }

  private void sendAndAwait(Message message, Class<? extends JournalEvent> effect)
      throws IOException {
    var sender = PeerAddress.parse(ClusterSettings.LOOPBACK + ":" + listener.getLocalPort());
    socket.getOutputStream().write(Codec.encode(new Frame(sender, message)));
    Clusters.eventually()
        .until(() ->
            cluster.journal().read(0, Integer.MAX_VALUE).stream()
                .anyMatch(it -> effect.isInstance(it.event())));
  }

  @Test
  void aQueryFromAnotherProcessClosesTheConnection() throws IOException {
    sendAndAwait(new Message.Query(UPDATE), JournalEvent.BytesRejected.class);

    assertThat(socket.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void roundsIgnoreANodeThatJoinsAndCannotBeChosenAgainWhileItIsThere() throws IOException {
    sendAndAwait(new Message.State(UPDATE), JournalEvent.FrameDelivered.class);
    StepRunner.perform(cluster, new Step.Operate("n1", 1));
    cluster.rounds().finishGossip();

    assertThat(cluster.state("n2").asCounter().value()).isEqualTo(1);
    assertThat(cluster.journal().latest().rounds().round()).isOne();
    StepRunner.perform(cluster, new Step.SetGossip(GossipMode.TREE));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StepRunner.perform(cluster, new Step.SetGossip(PULL)));
  }
}
