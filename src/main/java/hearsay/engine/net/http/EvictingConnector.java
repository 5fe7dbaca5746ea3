package hearsay.engine.net.http;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/// A Jetty connector that evicts slow clients. If the connection limit has been reached when a new
/// client connects, the connection that has waited longest for its client is closed. Jetty's
/// built-in limit would stop accepting connections instead, which would let slow clients lock out
/// all others. Thread-safe.
final class EvictingConnector extends ServerConnector {
  /// The total time that a client has to read a response and send its next request. The timeout
  /// exceeds the 30 s for which the JDK's HTTP client keeps an idle connection.
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  /// Time that a client has to read a response before its connection may be evicted.
  private static final long RESPONSE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The maximum total size of all incomplete requests. Jetty does not limit the number of headers,
  /// and a very short header takes about 30 times as many bytes in memory as on the wire.
  static final int MAX_INCOMPLETE_BYTES = 512 * 1024;

  /// The number of connections to evict when the process runs out of file descriptors.
  private static final int SPARE_DESCRIPTORS = 16;

  private static final int TIMEOUT_CHECK_MILLIS = 5_000;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final int capacity;
  private final Object acceptLock = new Object();

  /// The accepted channels, including those for which Jetty has not created an end point yet.
  private final Set<SocketChannel> admitted = ConcurrentHashMap.newKeySet();

  private final AtomicLong evictions = new AtomicLong();

  private enum ClientPhase {
    REQUEST,
    HANDLER,
    RESPONSE,
    EVICTED
  }

  /// A snapshot of a connection's state, used for sorting. The live state could change mid-sort.
  private record WaitingClient(
      ClientEndPoint endPoint, ClientPhase phase, long waitedNanos, long incompleteBytes) {
    /// Closes the connection unless its `ClientPhase` has changed since this snapshot.
    boolean tryClose() {
      var isUnchanged = endPoint.phase.compareAndSet(phase, ClientPhase.EVICTED);
      if (isUnchanged) {
        endPoint.close();
      }
      return isUnchanged;
    }
  }

  EvictingConnector(Server server, int capacity, ConnectionFactory... protocols) {
    super(server, /* acceptors= */ 1, /* selectors= */ 1, protocols);
    this.capacity = capacity;
    setIdleTimeout(0);
  }

  @Override
  public void accept(int acceptorId) throws IOException {
    closeWaiting(client -> client.waitedNanos() > TIMEOUT_NANOS);
    if (!(getTransport() instanceof ServerSocketChannel listener)) {
      return; // closed
    }
    listener.socket().setSoTimeout(TIMEOUT_CHECK_MILLIS);
    SocketChannel channel;
    synchronized (acceptLock) {
      channel = listener.socket().accept().getChannel();
    }
    while (isOpen() && connections() >= capacity) {
      if (!evictLongestWaiting(1)) {
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
    if (!isOpen()) {
      channel.close();
      return;
    }
    channel.configureBlocking(false);
    configure(channel.socket());
    admitted.add(channel);
    getSelectorManager().accept(channel);
  }

  @Override
  protected boolean handleAcceptFailure(Throwable failure) {
    if (isOpen() && !(failure instanceof SocketTimeoutException)) {
      evictLongestWaiting(SPARE_DESCRIPTORS);
      LockSupport.parkNanos(RETRY_NANOS);
    }
    return isOpen();
  }

  @Override
  protected SocketChannelEndPoint newEndPoint(
      SocketChannel channel, ManagedSelector selector, SelectionKey key) {
    return new ClientEndPoint(channel, selector, key);
  }

  int connections() {
    admitted.removeIf(channel -> !channel.isOpen());
    return admitted.size();
  }

  long evictions() {
    return evictions.get();
  }

  /// Stops accepting connections and waits up to the timeout for pending responses to be sent.
  void drain(long timeoutNanos) {
    var startNanos = System.nanoTime();
    setAccepting(false);
    close();
    synchronized (acceptLock) {
      // The port is released only when the blocked accept() has returned.
    }
    while (true) {
      closeWaiting(client -> client.phase() == ClientPhase.REQUEST);
      if (connections() == 0 || System.nanoTime() - startNanos > timeoutNanos) {
        return;
      }
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private List<WaitingClient> waiting() {
    var nowNanos = System.nanoTime();
    return getConnectedEndPoints().stream()
        .map(endPoint -> ((ClientEndPoint) endPoint).snapshot(nowNanos))
        .filter(it -> it.phase() == ClientPhase.REQUEST || it.phase() == ClientPhase.RESPONSE)
        .toList();
  }

  private void closeWaiting(Predicate<WaitingClient> condition) {
    waiting().stream().filter(condition).forEach(WaitingClient::tryClose);
  }

  /// Evicts up to `count` clients, longest-waiting first. Returns false if no client is evictable.
  private boolean evictLongestWaiting(int count) {
    var candidates =
        waiting().stream()
            .filter(
                it -> it.phase() == ClientPhase.REQUEST || it.waitedNanos() > RESPONSE_GRACE_NANOS)
            .sorted(Comparator.comparingLong(WaitingClient::waitedNanos).reversed())
            .limit(count)
            .toList();
    candidates.forEach(this::evict);
    return !candidates.isEmpty();
  }

  private void limitIncompleteRequests() {
    var smallestFirst = Comparator.comparingLong(WaitingClient::incompleteBytes);
    var totalBytes = 0L;
    for (var client : waiting().stream().sorted(smallestFirst).toList()) {
      totalBytes += client.incompleteBytes();
      if (totalBytes > MAX_INCOMPLETE_BYTES) {
        evict(client);
      }
    }
  }

  private void evict(WaitingClient client) {
    if (client.tryClose()) {
      evictions.incrementAndGet();
    }
  }

  final class ClientEndPoint extends SocketChannelEndPoint {
    private final AtomicReference<ClientPhase> phase = new AtomicReference<>(ClientPhase.REQUEST);
    private volatile long waitingSinceNanos = System.nanoTime();
    private volatile long answeredBytes;
    private volatile long incompleteBytes;

    private ClientEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key) {
      super(channel, selector, key, EvictingConnector.this.getScheduler());
    }

    /// Protects the connection from eviction while a handler runs. Returns false if the connection
    /// has already been evicted.
    boolean tryStartHandler() {
      return phase.compareAndSet(ClientPhase.REQUEST, ClientPhase.HANDLER);
    }

    void onResponseStarted() {
      waitingSinceNanos = System.nanoTime();
      answeredBytes = plaintextBytesIn();
      incompleteBytes = 0;
      phase.updateAndGet(old -> old == ClientPhase.EVICTED ? old : ClientPhase.RESPONSE);
    }

    void onResponseSent() {
      phase.compareAndSet(ClientPhase.RESPONSE, ClientPhase.REQUEST);
    }

    /// Enforces the size limit on incomplete requests whenever Jetty has to wait for more input.
    @Override
    protected void needsFillInterest() {
      super.needsFillInterest();
      incompleteBytes = Math.max(0, plaintextBytesIn() - answeredBytes);
      if (incompleteBytes > 0) {
        limitIncompleteRequests();
      }
    }

    private long plaintextBytesIn() {
      return getConnection() instanceof SslConnection tls
          ? tls.getSslEndPoint().getConnection().getBytesIn()
          : getConnection().getBytesIn();
    }

    private WaitingClient snapshot(long nowNanos) {
      var current = Objects.requireNonNull(phase.get());
      return new WaitingClient(this, current, nowNanos - waitingSinceNanos, incompleteBytes);
    }
  }
}
