package hearsay.engine.runtime;

import hearsay.engine.node.peer.PeerStatus;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A way for other threads to read the peer table. The node's event loop answers queries before it
/// handles queued events. If a busy node does not answer in time, the last known list is returned.
final class PeerQueries {
  static final long TIMEOUT_NANOS = 1_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(PeerQueries.class);

  private final Queue<CompletableFuture<List<PeerStatus>>> readers = new ConcurrentLinkedQueue<>();
  private volatile List<PeerStatus> last = List.of();

  /// Runs `loop`, which must call [#answer], and waits for the peer list. Must not be called from
  /// the node's event loop.
  List<PeerStatus> read(Runnable loop) {
    var answer = new CompletableFuture<List<PeerStatus>>();
    readers.add(answer);
    loop.run();
    return answer
        .orTimeout(TIMEOUT_NANOS, TimeUnit.NANOSECONDS)
        .exceptionally(_ -> {
          LOG.warn("the node is too busy to list its peers; showing the last known list");
          return last;
        })
        .join();
  }

  void answer(Supplier<List<PeerStatus>> peers) {
    if (!readers.isEmpty()) {
      last = peers.get();
      for (var next = readers.poll(); next != null; next = readers.poll()) {
        next.complete(last);
      }
    }
  }
}
