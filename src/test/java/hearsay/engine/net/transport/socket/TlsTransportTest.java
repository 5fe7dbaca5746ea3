package hearsay.engine.net.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TestAuthority;
import hearsay.engine.net.tls.TlsRejectedException;
import hearsay.engine.net.transport.Recorder;
import hearsay.engine.net.transport.Recorder.Delivered;
import hearsay.engine.net.transport.Recorder.DialFailed;
import hearsay.engine.net.transport.Recorder.Dialled;
import hearsay.engine.net.transport.Recorder.Rejected;
import hearsay.engine.net.transport.Recorder.Unreachable;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.net.transport.TransportContract;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Encrypted links keep all promises of open ones, and let only members speak.
class TlsTransportTest extends TransportContract {
  @TempDir private Path directory;
  private TestAuthority authority;
  private Identity member;
  private final List<AutoCloseable> open = new ArrayList<>();

  @BeforeEach
  void makeAnIdentity() throws IOException {
    authority = new TestAuthority(directory);
    member = authority.identity("lab");
  }

  @AfterEach
  void closeStrangers() throws Exception {
    for (var each : open) {
      each.close();
    }
  }

  @Override
  public Transport listen(int port, TransportObserver observer) throws IOException {
    return TcpTransport.listen("127.0.0.1", port, "127.0.0.1", 0, "", member, observer);
  }

  private TcpTransport node(@Nullable Identity identity, String advertised) throws IOException {
    var node = TcpTransport.listen("127.0.0.1", 0, advertised, 0, "", identity, recorder);
    open.add(node);
    node.start(recorder.node());
    return node;
  }

  private TcpTransport node(@Nullable Identity identity) throws IOException {
    return node(identity, "127.0.0.1");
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

  @Test
  void showsNoByteOfAFrameToWhoListensOnTheWay() throws Exception {
    var one = node();
    try (var peer = new ServerSocket(0)) {
      one.send(new PeerAddress("127.0.0.1", peer.getLocalPort()), message(1));

      try (var incoming = peer.accept()) {
        var hello = incoming.getInputStream().readNBytes(200);

        assertThat(hello[0]).as("a handshake's record").isEqualTo((byte) 22);
        assertThat(new String(hello, StandardCharsets.ISO_8859_1))
            .doesNotContain(one.address().toString());
      }
    }
  }

  /// What a node sends to the peer, and then both to be asked why nothing came of it.
  private void refuses(TcpTransport from, TcpTransport to, String dialled, String listened) {
    eventually(() -> {
      from.send(to.address(), message(1));
      assertThat(recorder.all(Unreachable.class))
          .anyMatch(event -> event.peer().equals(to.address()) && event.reason().contains(dialled));
      assertThat(recorder.all(Rejected.class))
          .anyMatch(event -> (event.rule() + ": " + event.text()).contains(listened));
    });
    assertThat(recorder.delivered()).isEmpty();
  }

  @Test
  void aMemberOfAnotherAuthorityIsRefusedByBothAndNamed() throws Exception {
    var stranger = node(new TestAuthority(directory).identity("lab"));
    var node = node(member);

    refuses(node, stranger, "untrusted CA", "TLS_BY_PEER");
    refuses(stranger, node, "untrusted CA", "TLS_BY_PEER");
  }

  @Test
  void whoBelievesAStrangerIsStillNotBelievedByHim() throws Exception {
    var other = new TestAuthority(directory);
    var files = other.files("lab");
    Files.write(
        files.authority(), Files.readAllBytes(authority.certificate()), StandardOpenOption.APPEND);
    var trusting = node(Identity.open(files));
    var node = node(member);

    refuses(trusting, node, "rejected this node", "TLS_AUTHORITY: its certificate was issued");
    assertThat(recorder.all(DialFailed.class)).isEmpty();
  }

  @Test
  void aPlaintextPeerIsRefusedAndToldThatTlsIsSpoken() throws Exception {
    var open = node((Identity) null);
    var node = node(member);

    refuses(open, node, "it speaks TLS only", "TLS_PLAINTEXT: it does not encrypt");
  }

  @Test
  void aNodeThatDoesNotEncryptIsNotSpokenTo() throws Exception {
    var open = node((Identity) null);
    var node = node(member);

    refuses(node, open, "it does not encrypt", "TLS_PLAINTEXT: it speaks TLS, and this node does");
  }

  @Test
  void aFrameWhoseSenderIsNotWhoItsCertificateSaysIsRefused() throws Exception {
    var liar = node(authority.identity("lab7"), "lab8");
    var honest = node(authority.identity("lab7"), "lab7");
    var node = node(member);

    honest.send(node.address(), message(1));
    eventually(() -> assertThat(recorder.delivered()).containsExactly(message(1)));
    liar.send(node.address(), message(2));

    eventually(() ->
        assertThat(recorder.all(Rejected.class))
            .singleElement()
            .matches(event -> event.rule().equals("TLS_NAME"))
            .matches(event -> event.text().contains("stands for lab7, not for lab8:")));
    assertThat(recorder.delivered()).containsExactly(message(1));
  }

  @Test
  void whoIsDialledMustBeWhoHeIsCalled() throws Exception {
    var node = node(authority.identity("lab7"));
    try (var channel = SocketChannel.open(new InetSocketAddress("127.0.0.1", node.port()))) {
      assertThatThrownBy(() -> Handshake.dial(channel, member, "lab8", node.port()))
          .isInstanceOf(TlsRejectedException.class)
          .hasMessage(Detail.of("certificate.other", "lab7", "lab8").toString());
    }
    eventually(() ->
        assertThat(recorder.all(Rejected.class))
            .singleElement()
            .matches(event -> event.rule().equals("TLS_BY_PEER")));
  }

  @Test
  @Tag("long")
  void aConnectionEndsWithItsCertificateAndTheNextFrameDials() throws Exception {
    var files = authority.files(Instant.now().minusSeconds(60), Instant.now().plusSeconds(3), "a");
    var shortLived = Identity.open(files);
    var one = node(shortLived);
    var other = node(member);
    one.send(other.address(), message(1));
    eventually(() -> assertThat(recorder.delivered()).hasSize(1));
    TestAuthority.replace(files, authority.files("a"));

    eventually(() -> {
      one.send(other.address(), message(2));
      assertThat(recorder.count(Dialled.class)).isEqualTo(2);
    });

    eventually(() ->
        assertThat(recorder.count(Delivered.class)).isEqualTo(recorder.count(Recorder.Sent.class)));
  }

  @Test
  @Tag("long")
  void anExpiredNodeIsRefused() throws Exception {
    var soon = Instant.now().plusSeconds(2);
    var late = node(Identity.open(authority.files(soon.minusSeconds(60), soon, "lab")));
    var node = node(member);
    eventually(() -> assertThat(Instant.now()).isAfter(soon));

    refuses(
        late,
        node,
        "this node's certificate has expired",
        "TLS_EXPIRED: its certificate expired on");
    refuses(node, late, "its certificate expired on", "TLS_BY_PEER");
  }

  /// Two nodes talk all the time while their certificates, and in the end the authority itself, are
  /// exchanged under them.
  @Test
  @Tag("long")
  void rotationUnderLoadLosesNoFrame() throws Exception {
    var filesOfOne = authority.files("a");
    var filesOfOther = authority.files("b");
    var one = node(Identity.open(filesOfOne));
    var other = node(Identity.open(filesOfOther));
    var sent = 0;
    for (var round = 0; round < 3; round++) {
      TestAuthority.replace(filesOfOne, authority.files("a"));
      TestAuthority.replace(filesOfOther, authority.files("b"));
      for (var i = 0; i < 2_000; i++) {
        one.send(other.address(), message(++sent));
        if (i % 500 == 0) {
          var expected = sent;
          eventually(() -> assertThat(recorder.count(Delivered.class)).isEqualTo(expected));
        }
      }
    }

    var all = messages(1, sent);
    eventually(() -> assertThat(recorder.delivered()).isEqualTo(all));
    assertThat(recorder.count(Recorder.Unsent.class)).isZero();
  }

  @Test
  void aVisitorWhoOnlyLooksWhetherThePortIsOpenBreaksNoRule() throws Exception {
    var node = node(member);

    new Socket("127.0.0.1", node.port()).close();

    eventually(() -> assertThat(recorder.count(Recorder.IncomingEnded.class)).isOne());
    assertThat(recorder.all(Rejected.class)).isEmpty();
  }

  @Test
  void aForeignPlaintextFrameIsAnsweredWithAnAlert() throws Exception {
    var node = node(member);
    try (var socket = new Socket("127.0.0.1", node.port())) {
      socket.setSoTimeout(20_000);
      socket
          .getOutputStream()
          .write(Codec.encode(new Frame(PeerAddress.parse("127.0.0.1:9999"), message(1))));

      assertThat(socket.getInputStream().readAllBytes()).startsWith(21, 3, 3);
    }
  }
}
