package hearsay.engine.net.discovery;

import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client that discovers peers by polling DNS. If a lookup fails, the previous peer list is kept.
public final class DnsClient implements AutoCloseable {
  /// The polling interval while no peer has been found.
  static final Duration ALONE_INTERVAL = Duration.ofSeconds(1);

  static final Duration INTERVAL = Duration.ofSeconds(5);

  private final DnsName name;
  private final PeerAddress self;
  private final DnsResolver service;
  private final Listener listener;
  private final Thread thread;
  private volatile boolean isClosed;
  private @Nullable List<PeerAddress> last;
  private @Nullable String lastError;

  private DnsClient(DnsName name, PeerAddress self, DnsResolver service, Listener listener) {
    this.name = name;
    this.self = self;
    this.service = service;
    this.listener = listener;
    // A native lookup can block for seconds, which would pin the carrier of a virtual thread.
    this.thread = Thread.ofPlatform().daemon().name("hearsay-dns").unstarted(this::run);
  }

  public static DnsClient start(DnsName name, PeerAddress self, Listener listener) {
    return start(name, self, DnsResolver.SYSTEM, listener);
  }

  static DnsClient start(DnsName name, PeerAddress self, DnsResolver service, Listener listener) {
    var client = new DnsClient(name, self, service, listener);
    client.thread.start();
    return client;
  }

  /// Shortens the JVM-wide DNS cache lifetime from 30 s to 1 s, so that a host's new address is
  /// found quickly. Must be called before the first lookup.
  public static void shortenDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
  }

  /// Stops polling without waiting for a running lookup. Idempotent.
  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }

  private void run() {
    try {
      while (!isClosed) {
        poll();
        Thread.sleep(last == null || last.isEmpty() ? ALONE_INTERVAL : INTERVAL);
      }
    } catch (InterruptedException e) {
      // closed
    }
  }

  private void poll() {
    try {
      var found = service.find(name, self);
      if (!isClosed && (lastError != null || !found.equals(last))) {
        lastError = null;
        last = found;
        listener.peers(found);
      }
    } catch (IOException | RuntimeException e) { // a malformed DNS response can cause either
      var reason = String.valueOf(e.getMessage());
      if (!isClosed && !reason.equals(lastError)) {
        lastError = reason;
        listener.failed(reason);
      }
    }
  }

  /// Callbacks that run on the client's thread and must not block or throw.
  public interface Listener {
    /// Called when the peer list changes or a lookup succeeds after a failure. The list excludes
    /// the local node.
    void peers(List<PeerAddress> peers);

    /// Called when a lookup fails, unless the previous lookup failed for the same reason.
    void failed(String reason);
  }
}
