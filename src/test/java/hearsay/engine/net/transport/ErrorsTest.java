package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.TransportContract.eventually;
import static hearsay.engine.net.transport.TransportContract.message;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.net.transport.Recorder.DialFailed;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What a thread of the transport does when it meets an error, as each does once memory runs out:
/// it goes on.
class ErrorsTest {
  private final Recorder recorder = new Recorder();

  /// A node that fails when it is told that a dial led back to itself.
  private Transport.Receiver nodeWithoutMemory() {
    var node = recorder.node();
    return new Transport.Receiver() {
      @Override
      public void frameReceived(FrameId id, Frame frame) {
        node.frameReceived(id, frame);
      }

      @Override
      public void peerUnreachable(PeerAddress peer, Detail reason) {
        node.peerUnreachable(peer, reason);
      }

      @Override
      public void linkOpened(PeerAddress peer) {
        node.linkOpened(peer);
      }

      @Override
      public void aliasFound(PeerAddress alias, PeerAddress name) {
        throw new OutOfMemoryError("no room for a notice");
      }
    };
  }

  @Test
  void aDialThatMeetsAnErrorHasFailedAndKeepsNoSocketFromTheOthers() throws Exception {
    try (var node = TcpTransport.listen("0.0.0.0", 0, "lab5.example", 0, "", null, recorder);
        var peer = TcpTransport.listen("127.0.0.1", 0, recorder)) {
      node.start(nodeWithoutMemory());
      peer.start(recorder.node());
      var aliases =
          IntStream.rangeClosed(1, OutgoingLinks.MAX_OPEN)
              .mapToObj(i -> new PeerAddress("127.0.1." + i, node.port()))
              .toList();
      node.configured(aliases);

      aliases.forEach(alias -> node.send(alias, message(1)));
      node.send(peer.address(), message(2));

      eventually(() -> assertThat(recorder.delivered()).containsExactly(message(2)));
      eventually(() ->
          assertThat(recorder.all(DialFailed.class))
              .extracting(DialFailed::to)
              .containsExactlyInAnyOrderElementsOf(aliases));
    }
  }

  @Test
  void aListenerThatMetAnErrorTakesTheNextConnection() throws Exception {
    var server = new ListensAfterAnError(TcpListener.bind("127.0.0.1", 0));
    var bound = (InetSocketAddress) server.getLocalAddress();
    var own = new LocalEndpoint(new PeerAddress("127.0.0.1", bound.getPort()), bound, "", null);
    var links = new OutgoingLinks(own, recorder);
    var listener = new TcpListener(server, own, recorder, links);
    try (var peer = TcpTransport.listen("127.0.0.1", 0, recorder)) {
      links.start(recorder.node());
      listener.start(recorder.node());
      peer.start(recorder.node());

      peer.send(own.address(), message(1));

      eventually(() -> assertThat(recorder.delivered()).containsExactly(message(1)));
    } finally {
      listener.close(false);
    }
  }

  private static final class ListensAfterAnError extends ServerSocketChannel {
    private final ServerSocketChannel server;
    private boolean hasFailed;

    ListensAfterAnError(ServerSocketChannel server) {
      super(server.provider());
      this.server = server;
    }

    @Override
    public SocketChannel accept() throws IOException {
      if (!hasFailed) {
        hasFailed = true;
        throw new OutOfMemoryError("no room for a connection");
      }
      return server.accept();
    }

    @Override
    public ServerSocketChannel bind(SocketAddress local, int backlog) throws IOException {
      return server.bind(local, backlog);
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) throws IOException {
      return server.setOption(name, value);
    }

    @Override
    public <T> T getOption(SocketOption<T> name) throws IOException {
      return server.getOption(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
      return server.supportedOptions();
    }

    @Override
    public ServerSocket socket() {
      return server.socket();
    }

    @Override
    public SocketAddress getLocalAddress() throws IOException {
      return server.getLocalAddress();
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
      server.close();
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) throws IOException {
      server.configureBlocking(isBlocking);
    }
  }
}
