package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.TransportContract.eventually;
import static hearsay.engine.net.transport.TransportContract.largeMessage;
import static hearsay.engine.net.transport.TransportContract.message;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.net.transport.Recorder.Delivered;
import hearsay.engine.net.transport.Recorder.DialFailed;
import hearsay.engine.net.transport.Recorder.Dialled;
import hearsay.engine.net.transport.Recorder.Rejected;
import hearsay.engine.net.transport.Recorder.SameAs;
import hearsay.engine.net.transport.Recorder.Unreachable;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Introduction;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Who is taken for whom: other clusters, one node under several names, and names behind which
/// there is nobody.
class StrangersTest {
  private final Recorder recorder = new Recorder();
  private final List<AutoCloseable> open = new ArrayList<>();

  private TcpTransport node(String host, String advertisedHost, String cluster) throws IOException {
    var node = TcpTransport.listen(host, 0, advertisedHost, 0, cluster, null, recorder);
    open.add(node);
    node.start(recorder.node());
    return node;
  }

  private TcpTransport node(String cluster) throws IOException {
    return node("127.0.0.1", "127.0.0.1", cluster);
  }

  @AfterEach
  void closeAll() throws Exception {
    for (var each : open) {
      each.close();
    }
  }

  @Test
  void noFrameCrossesFromOneClusterToAnotherAndBothSidesAreToldWhy() throws Exception {
    for (var pair : List.of(List.of("red", "blue"), List.of("red", ""), List.of("", "red"))) {
      var one = node(pair.getFirst());
      var other = node(pair.getLast());

      one.send(other.address(), message(1));

      eventually(() -> {
        assertThat(recorder.all(Rejected.class)).anyMatch(event -> isAbout(event.text(), pair));
        assertThat(recorder.all(Unreachable.class))
            .anyMatch(
                event -> event.peer().equals(other.address()) && isAbout(event.reason(), pair));
      });
      assertThat(recorder.delivered()).isEmpty();
    }
  }

  private static boolean isAbout(String text, List<String> clusters) {
    return clusters.stream().allMatch(name -> text.contains(name.isEmpty() ? "unnamed" : name));
  }

  /// Who is refused in the middle of a large frame meets a reset before he reads why.
  @Test
  void aStrangerWithMuchToSayIsRefusedOnce() throws Exception {
    var one = node("red");
    var other = node("blue");

    eventually(() -> {
      for (var i = 0; i < 4; i++) {
        one.send(other.address(), largeMessage(i));
      }
      assertThat(recorder.all(Unreachable.class)).isNotEmpty();
    });
    one.send(other.address(), largeMessage(4));

    assertThat(recorder.count(Dialled.class)).isOne();
  }

  @Test
  void aClusterOfOneNameSpeaksUnderTheSameIdsAtBothEnds() throws Exception {
    var one = node("Übung 3");
    var other = node("Übung 3");

    one.send(other.address(), message(1));
    one.send(other.address(), message(2));

    eventually(() -> assertThat(recorder.count(Delivered.class)).isEqualTo(2));
    assertThat(recorder.all(Delivered.class))
        .extracting(Delivered::id)
        .containsExactlyElementsOf(
            recorder.all(Recorder.Sent.class).stream().map(Recorder.Sent::id).toList());
  }

  @Test
  void aForeignNodeThatNamesNoClusterIsAnsweredWithTheNameAndClosed() throws Exception {
    var node = node("red");

    try (var socket = new Socket("127.0.0.1", node.port())) {
      socket.setSoTimeout(20_000);
      socket
          .getOutputStream()
          .write(Codec.encode(new Frame(PeerAddress.parse("127.0.0.1:9999"), message(1))));

      assertThat(socket.getInputStream().readAllBytes())
          .isEqualTo(Codec.encode(new Introduction(node.address(), "red")));
    }
    assertThat(recorder.delivered()).isEmpty();
  }

  @Test
  void twoNamesOfOneListenerAreTheOneByWhichItCallsItself() throws Exception {
    var node = node("");
    var peer = node("");
    var alias = new PeerAddress("localhost", peer.port());

    node.send(alias, message(1));
    peer.send(node.address(), message(2));
    eventually(() -> assertThat(recorder.count(Delivered.class)).isEqualTo(2));
    node.send(peer.address(), message(3));

    eventually(() ->
        assertThat(recorder.all(SameAs.class))
            .isNotEmpty()
            .containsOnly(new SameAs(alias, peer.address())));
  }

  @Test
  void aNodeRecognizesItselfByAnyName() throws Exception {
    var node = node("0.0.0.0", "lab5.example", "");
    var alias = new PeerAddress("127.0.0.1", node.port());

    node.send(alias, message(1));

    eventually(() ->
        assertThat(recorder.all(SameAs.class)).containsExactly(new SameAs(alias, node.address())));
    assertThat(recorder.delivered()).isEmpty();
  }

  /// Names behind which nobody answers: a listener that has no more room for connections drops the
  /// packets that ask for one.
  private List<PeerAddress> deafNames(int count) throws IOException {
    var deaf = new ServerSocket(0, 1, InetAddress.getByName("0.0.0.0"));
    open.add(deaf);
    for (var i = 0; i < 4; i++) {
      var filler = new Socket();
      open.add(filler);
      try {
        filler.connect(new InetSocketAddress("127.0.0.1", deaf.getLocalPort()), 100);
      } catch (IOException e) {
        break; // it is full
      }
    }
    return IntStream.range(0, count)
        .mapToObj(
            i -> new PeerAddress("127.0.%d.%d".formatted(i >> 8, i & 255), deaf.getLocalPort()))
        .toList();
  }

  @Test
  void manyClaimedNamesBehindWhichNobodyAnswersKeepNoPeerWaitingOfWhomTheNodeWasTold()
      throws Exception {
    var node = node("");
    var configured = node("");
    var listed = node("");
    node.configured(List.of(configured.address()));
    node.listed(List.of(listed.address()));

    deafNames(250).forEach(name -> node.send(name, message(1)));
    node.send(configured.address(), message(2));
    node.send(listed.address(), message(3));

    eventually(
        () -> assertThat(recorder.delivered()).containsExactlyInAnyOrder(message(2), message(3)));
    assertThat(recorder.count(DialFailed.class)).isZero();
  }

  @Test
  void manyListedNamesBehindWhichNobodyAnswersKeepNoConfiguredPeerWaiting() throws Exception {
    var node = node("");
    var peer = node("");
    var names = deafNames(250);
    node.listed(names);
    node.configured(List.of(peer.address()));

    names.forEach(name -> node.send(name, message(1)));
    node.send(peer.address(), message(2));

    eventually(() -> assertThat(recorder.delivered()).containsExactly(message(2)));
    assertThat(recorder.count(DialFailed.class)).isZero();
  }

  /// A dial that waits behind others ends soon, and the next frame is sent in the peer's own right.
  @Test
  void whoIsConfiguredWhileItsDialWaitsBehindClaimedNamesIsReachedBeforeThem() throws Exception {
    var node = node("");
    var peer = node("");
    var names = deafNames(DialLane.MAX_WAITING);
    names.forEach(name -> node.send(name, message(1)));
    node.send(peer.address(), message(2));

    node.configured(List.of(peer.address()));

    eventually(() -> {
      node.send(peer.address(), message(3));
      assertThat(recorder.delivered()).contains(message(3));
    });
    assertThat(recorder.count(DialFailed.class))
        .isLessThanOrEqualTo(2 * OutgoingLinks.MAX_UNCONFIGURED_DIALS);
  }
}
