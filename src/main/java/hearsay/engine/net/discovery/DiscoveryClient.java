package hearsay.engine.net.discovery;

import hearsay.base.text.Detail;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.protocol.PeerAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Client that keeps one node registered with a discovery server and fetches the peer list when it
/// changes. Failed requests are reported to the listener and retried; see [HeartbeatSchedule]. Runs
/// in real time on its own virtual thread. Thread-safe.
public final class DiscoveryClient implements Lease {
  private static final Logger LOG = LoggerFactory.getLogger(DiscoveryClient.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration DEREGISTER_TIMEOUT = Duration.ofMillis(900);

  private final DiscoveryProtocol protocol;
  private final AtomicReference<State> state = new AtomicReference<>(State.RUNNING);
  private final SplittableRandom random = new SplittableRandom();
  private final Thread thread;

  private DiscoveryClient(
      URI server, SharedConnections connections, PeerAddress self, Listener listener) {
    protocol = new DiscoveryProtocol(server, connections, self, listener);
    thread = Thread.ofVirtual().name("hearsay-discovery-" + self).unstarted(this::run);
  }

  /// Starts the client in the background. All errors, even for an invalid URI, go to the listener.
  ///
  /// @param identity the TLS identity, or null to use only plain HTTP
  public static DiscoveryClient start(
      URI server, @Nullable Identity identity, PeerAddress self, Listener listener) {
    var client = new DiscoveryClient(server, SharedConnections.of(identity), self, listener);
    client.thread.start();
    return client;
  }

  /// Deregisters the node and stops, waiting at most one second. Idempotent.
  @Override
  public void close() {
    end(State.LEAVING);
    if (Thread.currentThread() == thread) {
      return; // called from the listener; a thread cannot join itself
    }
    try {
      if (!thread.join(CLOSE_TIMEOUT)) {
        LOG.warn("the discovery server did not confirm the deregistration; the entry will expire");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void abandon() {
    end(State.ABANDONED);
  }

  private void end(State finalState) {
    if (state.compareAndSet(State.RUNNING, finalState)) {
      thread.interrupt();
    }
  }

  private void run() {
    try {
      while (state.get() == State.RUNNING) {
        Thread.sleep(protocol.beat(random));
      }
    } catch (InterruptedException e) {
      LOG.trace("interrupted by shutdown");
    }
    Thread.interrupted(); // a pending interrupt would abort the deregistration
    try {
      if (state.get() == State.LEAVING) {
        protocol.leave(DEREGISTER_TIMEOUT);
      }
    } catch (InterruptedException e) {
      LOG.trace("interrupted while deregistering");
    }
  }

  private enum State {
    RUNNING,
    LEAVING,
    ABANDONED
  }

  /// Callbacks that run on the client's thread and must not block. Exceptions are logged.
  public interface Listener {
    /// Receives the discovered peers, excluding the local node, whenever they change.
    void peers(List<PeerAddress> peers);

    /// Called after each request to the server, with a user-facing description of the result.
    default void contacted(RequestType type, boolean isOk, Detail detail) {}
  }

  public enum RequestType {
    REGISTER,
    HEARTBEAT,
    PEERS,
    DEREGISTER
  }
}
