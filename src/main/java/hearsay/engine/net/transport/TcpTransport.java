package hearsay.engine.net.transport;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.transport.socket.SelectorLoops;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The TCP implementation of [Transport]. Accepting and dialling run on virtual threads. To avoid
/// thread handoffs, the sending thread writes directly to the socket. A shared selector thread
/// completes partial writes and does all reading.
public final class TcpTransport implements Transport {
  public static final int MAX_OUTGOING = OutgoingLinks.MAX_OPEN;

  /// The approximate number of extra sockets that a process needs when nodes have more than
  /// [#MAX_OUTGOING] peers. Replacing one connection briefly takes four sockets, two at each end.
  public static final int CHURN_SOCKETS = 4 * DialPacer.MAX_PENDING;

  static final long CLOSE_TIMEOUT_NANOS = 1_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(TcpTransport.class);

  /// How long a disconnect is postponed while the selector threads have a backlog of unread input.
  private static final long RECHECK_MILLIS = 500;

  private final PeerAddress address;
  private final OutgoingLinks outgoing;
  private final TcpListener incoming;
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private TcpTransport(PeerAddress address, OutgoingLinks outgoing, TcpListener incoming) {
    this.address = address;
    this.outgoing = outgoing;
    this.incoming = incoming;
  }

  /// Binds a plaintext transport that advertises its own listening address.
  public static TcpTransport listen(String host, int port, TransportObserver observer)
      throws IOException {
    return listen(host, port, host, 0, "", null, observer);
  }

  /// Binds a transport. Connections wait in the backlog until [#start] is called.
  ///
  /// @param port 0 selects a free port, below 32768 if possible
  /// @param advertisedHost the host that peers dial, which may differ from the bound interface
  /// @param advertisedPort the port that peers dial, or 0 for the bound port
  /// @param cluster the cluster name that peers must share, or empty for none
  /// @param identity the TLS identity, or null for plaintext
  /// @throws IOException if the address cannot be bound
  public static TcpTransport listen(
      String host,
      int port,
      String advertisedHost,
      int advertisedPort,
      String cluster,
      @Nullable Identity identity,
      TransportObserver observer)
      throws IOException {
    require(port >= 0 && port <= 65_535, "the port must be in 0..65535");
    var server = TcpListener.bind(host, port);
    var boundPort = server.socket().getLocalPort();
    var address = new PeerAddress(advertisedHost, advertisedPort == 0 ? boundPort : advertisedPort);
    var own =
        new LocalEndpoint(address, (InetSocketAddress) server.getLocalAddress(), cluster, identity);
    var outgoing = new OutgoingLinks(own, observer);
    return new TcpTransport(address, outgoing, new TcpListener(server, own, observer, outgoing));
  }

  /// Runs the task on a new virtual thread after all pending socket input has been read. Nodes that
  /// are already waiting to run are scheduled before the task. Thread-safe.
  public static void afterBacklog(Runnable task) {
    SelectorLoops.SHARED.afterRound(() -> Thread.startVirtualThread(task));
  }

  /// Keeps this process from giving a connection one of the numbers that a recorded run has used.
  public static void skipConnectionNumbers(long lowest, long highest) {
    ConnectionNumbers.SHARED.skip(lowest, highest);
  }

  @Override
  public PeerAddress address() {
    return address;
  }

  /// Returns the bound port, which may differ from the advertised port in [#address].
  public int port() {
    return incoming.port();
  }

  @Override
  public void start(Receiver receiver) {
    require(isStarted.compareAndSet(false, true), "the transport is already started");
    outgoing.start(receiver);
    incoming.start(receiver);
  }

  @Override
  public void send(PeerAddress to, Message message) {
    outgoing.send(to, message);
  }

  @Override
  public void configured(List<PeerAddress> peers) {
    outgoing.configured(peers);
  }

  @Override
  public void listed(List<PeerAddress> peers) {
    outgoing.listed(peers);
  }

  @Override
  public void disconnect(PeerAddress peer) {
    disconnect(peer, System.nanoTime());
  }

  /// Disconnects an unresponsive peer. If the selector threads have a backlog, the disconnect is
  /// postponed: the peer's reply may be waiting to be read, and reconnecting would add load.
  private void disconnect(PeerAddress peer, long silentSinceNanos) {
    if (!SelectorLoops.SHARED.isLagging()) {
      outgoing.disconnect(peer);
    } else if (!incoming.hasReceivedSince(peer, silentSinceNanos)) {
      CompletableFuture.delayedExecutor(RECHECK_MILLIS, TimeUnit.MILLISECONDS)
          .execute(() -> disconnect(peer, silentSinceNanos));
    }
  }

  @Override
  public void block(PeerAddress peer, Direction direction) {
    switch (direction) {
      case OUTGOING -> outgoing.block(peer);
      case INCOMING -> incoming.block(peer);
    }
  }

  @Override
  public void awaitBlocked(PeerAddress peer) {
    outgoing.awaitBlocked(peer);
  }

  @Override
  public void unblock(PeerAddress peer, Direction direction) {
    switch (direction) {
      case OUTGOING -> outgoing.unblock(peer);
      case INCOMING -> incoming.unblock(peer);
    }
  }

  @Override
  public long waitingBytes() {
    return outgoing.waiting().sum();
  }

  @Override
  public int openConnections(PeerAddress peer, Direction direction) {
    return switch (direction) {
      case OUTGOING -> outgoing.openConnections(peer);
      case INCOMING -> incoming.openConnections(peer);
    };
  }

  @Override
  public void close() {
    var deadline = System.nanoTime() + CLOSE_TIMEOUT_NANOS;
    while (!isClosed.get() && outgoing.isWriting()) {
      if (System.nanoTime() - deadline > 0) {
        LOG.warn("{} closes before a slow peer has read its last messages", address());
        break;
      }
      LockSupport.parkNanos(1_000_000);
    }
    close(false);
  }

  @Override
  public void abort() {
    close(true);
  }

  int partialFrameBytes() {
    return incoming.partialFrames().bytes();
  }

  private void close(boolean isReset) {
    if (isClosed.compareAndSet(false, true)) {
      outgoing.close(isReset);
      incoming.close(isReset);
    }
  }
}
