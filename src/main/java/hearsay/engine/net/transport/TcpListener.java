package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.net.transport.socket.PortPicker;
import hearsay.engine.net.transport.socket.SelectorLoop;
import hearsay.engine.net.transport.socket.SelectorLoops;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A node's listening socket and its accepted connections.
final class TcpListener {
  /// The number of incoming connections at which the longest-idle connection is evicted.
  /// Connections that never sent a frame are evicted first, so they cannot lock peers out.
  static final int MAX_INCOMING = 1_024;

  private static final int MAX_PORT_TRIES = 200;

  private static final int BACKLOG = 1_024;
  private static final long ACCEPT_RETRY_NANOS = 20_000_000L;

  private final ServerSocketChannel server;
  private final int port;
  private final LocalEndpoint own;
  private final SelectorLoop loop = SelectorLoops.SHARED.join();
  private final TransportObserver observer;
  private final OutgoingLinks links;
  private final RejectionReporter rejections;
  private final PartialFrameBudget partialFrames = new PartialFrameBudget();
  private final Set<PeerAddress> blocked = ConcurrentHashMap.newKeySet();

  /// The open connections, oldest first. Access requires this set's monitor.
  private final LinkedHashSet<IncomingConnection> connections = new LinkedHashSet<>();

  private volatile Transport.@Nullable Receiver receiver;
  private @Nullable Thread acceptor;

  TcpListener(
      ServerSocketChannel server,
      LocalEndpoint own,
      TransportObserver observer,
      OutgoingLinks links) {
    this.server = server;
    this.own = own;
    this.port = server.socket().getLocalPort();
    this.observer = observer;
    this.links = links;
    this.rejections = new RejectionReporter(observer);
  }

  /// Binds a server socket. Port 0 selects a free port from [PortPicker].
  static ServerSocketChannel bind(String host, int port) throws IOException {
    var address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new IOException("can't listen on %s:%d: unknown host".formatted(host, port));
    }
    if (port != 0) {
      return bound(address);
    }
    for (var tries = 0; tries < MAX_PORT_TRIES; tries++) {
      try {
        return bound(new InetSocketAddress(address.getAddress(), PortPicker.SHARED.next()));
      } catch (IOException e) {
        // The port is probably in use. The final attempt below reports any other cause.
      }
    }
    return bound(address);
  }

  private static ServerSocketChannel bound(InetSocketAddress address) throws IOException {
    var server = ServerSocketChannel.open();
    try {
      // Lets a restarted node bind its port while old connections are in TIME_WAIT.
      server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      server.bind(address, BACKLOG);
      return server;
    } catch (IOException e) {
      server.close();
      var text =
          "can't listen on %s:%d: %s"
              .formatted(address.getHostString(), address.getPort(), e.getMessage());
      throw new IOException(text, e);
    }
  }

  int port() {
    return port;
  }

  void start(Transport.Receiver node) {
    receiver = node;
    acceptor = Thread.ofVirtual().name("hearsay-accept").start(this::acceptAll);
  }

  Transport.Receiver receiver() {
    return Objects.requireNonNull(receiver, "the transport has not been started");
  }

  LocalEndpoint own() {
    return own;
  }

  TransportObserver observer() {
    return observer;
  }

  /// Returns the memory budget for partial frames. Must be called on the selector thread.
  PartialFrameBudget partialFrames() {
    return partialFrames;
  }

  boolean isListening() {
    return server.isOpen();
  }

  boolean isBlocked(PeerAddress peer) {
    return blocked.contains(peer);
  }

  /// Closes all current and future connections from this peer.
  void block(PeerAddress peer) {
    blocked.add(peer);
    from(peer).forEach(connection -> connection.close(LossReason.SEVERED.detail(), false));
  }

  boolean hasReceivedSince(PeerAddress peer, long sinceNanos) {
    var nowNanos = System.nanoTime();
    return from(peer).stream()
        .anyMatch(connection -> connection.idleNanos(nowNanos) < nowNanos - sinceNanos);
  }

  void unblock(PeerAddress peer) {
    blocked.remove(peer);
  }

  int openConnections(PeerAddress peer) {
    return from(peer).size();
  }

  void onSenderIdentified(PeerAddress peer) {
    links.onReceivedFrom(peer);
  }

  void rejected(InetSocketAddress remote, String rule, Detail text) {
    var host = remote.getAddress().getHostAddress();
    var name = host + ":" + remote.getPort();
    rejections.rejected(host, name, rule, text, System.nanoTime());
  }

  void ended(IncomingConnection connection) {
    synchronized (connections) {
      connections.remove(connection);
    }
  }

  /// Closes or resets all connections and stops listening. The port is free on return.
  void close(boolean isReset) {
    try {
      server.close();
      if (acceptor != null) {
        acceptor.join();
      }
    } catch (IOException e) {
      // The socket is closed regardless.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    all().forEach(connection -> connection.close(LossReason.NODE_DOWN.detail(), isReset));
    for (var orphan : ConnectionNumbers.SHARED.abandonPort(port)) {
      observer.incomingEnded(orphan, null, 0, LossReason.NODE_DOWN.detail());
    }
    SelectorLoops.SHARED.leave(loop);
  }

  private List<IncomingConnection> all() {
    synchronized (connections) {
      return List.copyOf(connections);
    }
  }

  private List<IncomingConnection> from(PeerAddress peer) {
    return all().stream()
        .filter(connection -> connection.isOpen() && peer.equals(connection.from()))
        .toList();
  }

  private void acceptAll() {
    while (server.isOpen()) {
      try {
        accepted(server.accept());
      } catch (Throwable e) {
        // Running out of file descriptors or memory may be temporary. Only close() ends this loop.
        if (server.isOpen()) {
          LockSupport.parkNanos(ACCEPT_RETRY_NANOS);
        }
      }
    }
  }

  private void accepted(SocketChannel channel) throws IOException {
    try {
      var remote = (InetSocketAddress) channel.getRemoteAddress();
      var local = (InetSocketAddress) channel.getLocalAddress();
      var connection = new IncomingConnection(channel, remote, local, this, loop);
      evictIfFull();
      synchronized (connections) {
        connections.add(connection);
      }
      connection.start();
    } catch (Throwable e) {
      OutgoingConnection.closeQuietly(channel);
      throw e;
    }
  }

  private void evictIfFull() {
    var present = all();
    if (present.size() >= MAX_INCOMING) {
      var nowNanos = System.nanoTime();
      var quietest =
          Collections.max(
              present, Comparator.comparingLong(connection -> connection.idleNanos(nowNanos)));
      quietest.close(Detail.of("made_room"), false);
      ended(quietest);
    }
  }
}
