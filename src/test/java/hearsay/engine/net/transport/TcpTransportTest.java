package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.Transport.Direction.INCOMING;
import static hearsay.engine.net.transport.Transport.Direction.OUTGOING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.net.transport.Recorder.ConnectionLost;
import hearsay.engine.net.transport.Recorder.Delivered;
import hearsay.engine.net.transport.Recorder.IncomingEnded;
import hearsay.engine.net.transport.Recorder.OutgoingEnded;
import hearsay.engine.net.transport.Recorder.Received;
import hearsay.engine.net.transport.Recorder.Sent;
import hearsay.engine.net.transport.Recorder.Unsent;
import hearsay.engine.net.transport.socket.PortPicker;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TcpTransportTest extends TransportContract {
  @Override
  public Transport listen(int port, TransportObserver observer) throws IOException {
    return TcpTransport.listen("127.0.0.1", port, observer);
  }

  private static final int GENEROUS_MILLIS = 20_000;

  /// A peer that this process knows only by its socket.
  private static ServerSocket rawPeer() throws IOException {
    var peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    peer.setSoTimeout(GENEROUS_MILLIS);
    return peer;
  }

  private static PeerAddress address(ServerSocket peer) {
    return new PeerAddress("127.0.0.1", peer.getLocalPort());
  }

  @Test
  void takesAFreePortBelowThoseOfOutgoingConnections() throws Exception {
    assertThat(node().address().port()).isBetween(PortPicker.FIRST_PORT, 32_767);
  }

  @Test
  void namesTheAdvertisedAddressInItsFrames() throws Exception {
    try (var peer = rawPeer();
        var node = TcpTransport.listen("0.0.0.0", 0, "lab5.example", 0, "", null, recorder);
        var mapped =
            TcpTransport.listen("127.0.0.1", 0, "lab6.example", 7_001, "", null, recorder)) {
      assertThat(node.address()).isEqualTo(new PeerAddress("lab5.example", node.port()));
      assertThat(mapped.address()).isEqualTo(new PeerAddress("lab6.example", 7_001));

      mapped.start(recorder.node());
      mapped.send(address(peer), message(1));

      try (var incoming = peer.accept()) {
        var expected = Codec.encode(new Frame(mapped.address(), message(1)));
        assertThat(incoming.getInputStream().readNBytes(expected.length)).isEqualTo(expected);
      }
    }
  }

  @Test
  void namesHostAndPortThatItCannotHave() throws Exception {
    var taken = node().address();

    assertThatThrownBy(() -> listen(taken.port(), recorder))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(taken.toString());
  }

  @Test
  void namesAHostThatItDoesNotKnow() {
    assertThatThrownBy(() -> TcpTransport.listen("no-such-host.invalid", 0, recorder))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no-such-host.invalid");
  }

  @Test
  void reportsFramesToAnUnknownHostAsUnsent() throws Exception {
    var node = node();
    var nowhere = new PeerAddress("no-such-host.invalid", 7_001);

    node.send(nowhere, message(1));

    eventually(() ->
        assertThat(recorder.all(Unsent.class))
            .containsExactly(new Unsent(nowhere, message(1), LossReason.UNREACHABLE)));
  }

  @Test
  void welcomesAForeignSenderThatSendsOneFrameAndCloses() throws Exception {
    var node = node();
    var sender = new PeerAddress("127.0.0.1", 9_999);

    try (var socket = new Socket("127.0.0.1", node.address().port())) {
      socket.getOutputStream().write(Codec.encode(new Frame(sender, message(5))));
    }

    eventually(() -> assertThat(recorder.count(IncomingEnded.class)).isEqualTo(1));
    assertThat(recorder.delivered()).containsExactly(message(5));
    assertThat(recorder.all(Received.class).getFirst().id().connection()).isNegative();
    assertThat(recorder.all(IncomingEnded.class))
        .singleElement()
        .matches(event -> event.frames() == 1 && sender.equals(event.from()));
  }

  @Test
  void aDiallerThatIsRememberedLeavesItsAddressOut() throws Exception {
    var node = node();
    try (var peer = rawPeer()) {
      node.send(address(peer), message(1));
      try (var socket = peer.accept()) {
        var frame = Codec.encode(new Frame(node.address(), message(1)));
        assertThat(socket.getInputStream().readNBytes(frame.length)).isEqualTo(frame);

        socket.getOutputStream().write(0);
        eventually(() -> {
          node.send(address(peer), message(1));
          assertThat(recorder.all(Sent.class).getLast().bytes()).isLessThan(frame.length);
        });

        int length = socket.getInputStream().read();
        while (length > 0) {
          socket.getInputStream().readNBytes(frame.length - 1);
          length = socket.getInputStream().read();
        }
        var rest = Codec.withoutAddress(frame);
        assertThat(socket.getInputStream().readNBytes(rest.length - 1))
            .isEqualTo(Arrays.copyOfRange(rest, 1, rest.length));
      }
    }
  }

  @Test
  void aListenerRemembersWhoSpeaksFromTheSecondFrameOn() throws Exception {
    var node = node();
    var frame = Codec.encode(new Frame(new PeerAddress("127.0.0.1", 9_999), message(5)));

    try (var socket = new Socket("127.0.0.1", node.address().port())) {
      socket.getOutputStream().write(frame);
      socket.getOutputStream().write(frame);
      assertThat(socket.getInputStream().read()).isZero();
      socket.getOutputStream().write(Codec.withoutAddress(frame));

      eventually(() ->
          assertThat(recorder.delivered()).containsExactly(message(5), message(5), message(5)));
    }
  }

  @Test
  void blockingReallyClosesTheSocket() throws Exception {
    var node = node();
    try (var peer = rawPeer()) {
      node.send(address(peer), message(1));
      var socket = peer.accept();
      var frame = Codec.encode(new Frame(node.address(), message(1)));
      assertThat(socket.getInputStream().readNBytes(frame.length)).isEqualTo(frame);

      node.block(address(peer), OUTGOING);

      assertThat(socket.getInputStream().read()).as("end of stream").isEqualTo(-1);
      assertThat(node.openConnections(address(peer), OUTGOING)).isZero();
    }
  }

  @Test
  void blockingClosesWhatAForeignSenderHasOpen() throws Exception {
    var node = node();
    var sender = new PeerAddress("127.0.0.1", 9_999);
    try (var socket = new Socket("127.0.0.1", node.address().port())) {
      socket.getOutputStream().write(Codec.encode(new Frame(sender, message(1))));
      eventually(() -> assertThat(node.openConnections(sender, INCOMING)).isEqualTo(1));

      node.block(sender, INCOMING);

      assertThat(node.openConnections(sender, INCOMING)).isZero();
      assertThat(socket.getInputStream().read()).as("end of stream").isEqualTo(-1);
    }
  }

  @Test
  void redialsWithTheNextFrameWhenThePeerHasClosed() throws Exception {
    var node = node();
    try (var peer = rawPeer()) {
      node.send(address(peer), message(1));
      peer.accept().close();
      eventually(() -> assertThat(recorder.count(OutgoingEnded.class)).isEqualTo(1));

      node.send(address(peer), message(2));

      try (var again = peer.accept()) {
        var frame = Codec.encode(new Frame(node.address(), message(2)));
        assertThat(again.getInputStream().readNBytes(frame.length)).isEqualTo(frame);
      }
    }
  }

  @Test
  void redialsWithTheNextFrameWhenItGaveUpASilentConnection() throws Exception {
    var node = node();
    try (var peer = rawPeer()) {
      node.send(address(peer), message(1));
      try (var silent = peer.accept()) {
        eventually(() -> assertThat(recorder.count(Sent.class)).isEqualTo(1));

        node.disconnect(address(peer));
        node.send(address(peer), message(2));

        try (var again = peer.accept()) {
          var frame = Codec.encode(new Frame(node.address(), message(2)));
          assertThat(again.getInputStream().readNBytes(frame.length)).isEqualTo(frame);
        }
        assertThat(silent.getInputStream().readAllBytes())
            .isEqualTo(Codec.encode(new Frame(node.address(), message(1))));
      }
    }
  }

  @Test
  void tellsOfAConnectionThatThePeerEndedNotOfOneThatItClosedItself() throws Exception {
    var node = node();
    try (var dead = rawPeer();
        var severed = rawPeer()) {
      node.send(address(dead), message(1));
      node.send(address(severed), message(1));
      severed.accept();

      node.block(address(severed), OUTGOING);
      dead.accept().close();

      eventually(() ->
          assertThat(recorder.all(ConnectionLost.class))
              .containsExactly(new ConnectionLost(address(dead))));
    }
  }

  @Test
  void abortingResetsSockets() throws Exception {
    var node = node();
    try (var peer = rawPeer()) {
      node.send(address(peer), message(1));
      var socket = peer.accept();
      assertThat(socket.getInputStream().read()).as("the connection is in use").isPositive();

      node.abort();

      assertThatThrownBy(() -> socket.getInputStream().readAllBytes())
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void closesTheLeastRecentlyUsedOfMoreThan32Connections() throws Exception {
    var sender = node();
    var peers = new ArrayList<Transport>();
    for (var i = 0; i < OutgoingLinks.MAX_OPEN + 3; i++) {
      var peer = node();
      peers.add(peer);
      sender.send(peer.address(), message(i));
      eventually(() -> assertThat(recorder.delivered()).hasSize(peers.size()));
    }

    var open =
        peers.stream()
            .filter(peer -> sender.openConnections(peer.address(), OUTGOING) == 1)
            .toList();

    assertThat(open).isEqualTo(peers.subList(3, peers.size()));
    assertThat(recorder.all(OutgoingEnded.class))
        .hasSize(3)
        .allMatch(event -> event.reason().equals("least recently used"));
  }

  @Test
  void reachesMorePeersThanItMayHaveConnections() throws Exception {
    var sender = node();
    var peers = new ArrayList<Transport>();
    for (var i = 0; i < 3 * OutgoingLinks.MAX_OPEN; i++) {
      peers.add(node());
    }

    peers.forEach(peer -> sender.send(peer.address(), message(1)));

    eventually(() -> assertThat(recorder.count(Delivered.class)).isEqualTo(peers.size()));
  }

  @Test
  @Tag("long")
  void dropsTheOldestFramesForAPeerThatDoesNotReadAndThenCutsItOff() throws Exception {
    var node = node();
    var other = node();
    try (var peer = rawPeer()) {
      for (var i = 1; i <= FrameQueue.MAX_FRAMES + 100; i++) {
        node.send(address(peer), largeMessage(i));
      }
      node.send(other.address(), message(1));

      eventually(() -> assertThat(recorder.delivered()).containsExactly(message(1)));
      var unsent =
          recorder.all(Unsent.class).stream()
              .filter(event -> event.reason() == LossReason.QUEUE_FULL)
              .map(Unsent::message)
              .toList();
      assertThat(unsent).isNotEmpty().doesNotContain(largeMessage(FrameQueue.MAX_FRAMES + 100));

      eventually(() ->
          assertThat(recorder.all(OutgoingEnded.class))
              .anyMatch(event -> event.reason().equals("peer takes no bytes")));
      eventually(() ->
          assertThat(
                  recorder.all(Unsent.class).size()
                      + recorder.all(Sent.class).stream()
                          .filter(event -> event.to().equals(address(peer)))
                          .count())
              .isEqualTo(FrameQueue.MAX_FRAMES + 100));
    }
  }

  @Test
  void countsTheFrameThatASocketTookOnlyInPartAmongWhatWaits() throws Exception {
    var node = node();
    try (var peer = rawPeer()) {
      peer.setReceiveBufferSize(16 * 1024);

      node.send(address(peer), largeMessage(1));

      eventually(() -> assertThat(node.waitingBytes()).isGreaterThan(200_000));
    }
  }

  @Test
  void holdsLittleForManyPeersThatDoNotReadAndReachesOneThatDoes() throws Exception {
    var node = node();
    var other = node();
    var deaf = new ArrayList<ServerSocket>();
    try {
      for (var i = 0; i < 2 * OutgoingLinks.MAX_OPEN; i++) {
        deaf.add(rawPeer());
      }
      var messages = IntStream.range(0, 3).mapToObj(TransportContract::largeMessage).toList();
      for (var i = 1; i <= 100; i++) {
        for (var peer : deaf) {
          node.send(address(peer), messages.get(i % 3));
        }
        assertThat(node.waitingBytes())
            .isLessThan(
                SendQueueBudget.MAX_BYTES + OutgoingLinks.MAX_OPEN * (long) Codec.MAX_BODY_BYTES);
      }

      eventually(() -> {
        node.send(other.address(), message(1));
        assertThat(recorder.delivered()).contains(message(1));
      });
    } finally {
      for (var peer : deaf) {
        peer.close();
      }
    }
    node.abort();
    assertThat(node.waitingBytes()).isZero();
  }

  @Test
  @Tag("long")
  void carriesLargeFramesWhole() throws Exception {
    var one = node();
    var other = node();
    var messages = IntStream.range(0, 20).mapToObj(TransportContract::largeMessage).toList();

    messages.forEach(message -> one.send(other.address(), message));

    eventually(() -> assertThat(recorder.delivered()).isEqualTo(messages));
  }
}
