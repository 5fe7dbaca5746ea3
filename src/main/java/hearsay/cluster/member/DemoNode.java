package hearsay.cluster.member;

import hearsay.base.text.Detail;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.MalformedFrameException;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A minimal external node that resembles a student's implementation. It replicates a versioned
/// counter over plain sockets. Whenever it receives the peer list, it requests every peer's state.
/// Thread-safe.
public final class DemoNode implements AutoCloseable {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int BUFFER_BYTES = 1_024;

  private final ServerSocket listener;
  private final @Nullable Identity identity;
  private final PeerAddress self;
  private final DiscoveryClient discovery;
  private VersionedCounter state = VersionedCounter.ZERO;

  private DemoNode(ServerSocket listener, URI server, @Nullable Identity identity) {
    this.listener = listener;
    this.identity = identity;
    self = new PeerAddress(ClusterSettings.LOOPBACK, listener.getLocalPort());
    Thread.ofVirtual().name("hearsay-guest").start(this::listen);
    discovery = DiscoveryClient.start(server, identity, self, new DiscoveryListener());
  }

  /// Starts a node on loopback and registers it with discovery. A null `identity` disables TLS.
  public static DemoNode start(URI server, @Nullable Identity identity) throws IOException {
    var loopback = InetAddress.ofLiteral(ClusterSettings.LOOPBACK);
    return new DemoNode(new ServerSocket(0, 0, loopback), server, identity);
  }

  private void listen() {
    while (!listener.isClosed()) {
      try {
        var connection = listener.accept();
        Thread.ofVirtual().name("hearsay-guest-reader").start(() -> read(connection));
      } catch (IOException e) {
        // The listener was closed or the client left. The loop condition tells which.
      }
    }
  }

  private void read(Socket connection) {
    var decoder = new FrameDecoder();
    var bytes = new byte[BUFFER_BYTES];
    try (connection;
        var socket = identity == null ? connection : identity.newServer(connection);
        var in = socket.getInputStream()) {
      for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
        decoder.feed(bytes, 0, length, this::handle);
      }
    } catch (IOException | MalformedFrameException e) {
      // Drop a broken or malformed connection.
    }
  }

  private void handle(Frame frame) {
    switch (frame.message()) {
      case Message.Pull(var theirs) -> {
        adopt(theirs);
        Thread.ofVirtual().start(() -> send(frame.sender(), new Message.Push(state())));
      }
      case Message.Push(var theirs) -> adopt(theirs);
      default -> {} // PN-counter messages
    }
  }

  private synchronized void adopt(VersionedCounter theirs) {
    state = state.adopts(theirs) ? theirs : state;
  }

  private synchronized VersionedCounter state() {
    return state;
  }

  private void send(PeerAddress peer, Message message) {
    try (var connection = new Socket()) {
      connection.connect(new InetSocketAddress(peer.host(), peer.port()), CONNECT_MILLIS);
      try (var socket =
          identity == null
              ? connection
              : identity.newClient(connection, peer.host(), peer.port())) {
        socket.getOutputStream().write(Codec.encode(new Frame(self, message)));
      }
    } catch (IOException e) {
      // The peer is unreachable. The next round repairs the loss.
    }
  }

  private final class DiscoveryListener implements DiscoveryClient.Listener {
    @Override
    public void peers(List<PeerAddress> peers) {
      peers.stream()
          .filter(peer -> !peer.equals(self))
          .forEach(peer -> send(peer, new Message.Pull(state())));
    }

    @Override
    public void contacted(DiscoveryClient.RequestType asked, boolean isOk, Detail detail) {}
  }

  @Override
  public void close() {
    discovery.close();
    try {
      listener.close();
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }
}
