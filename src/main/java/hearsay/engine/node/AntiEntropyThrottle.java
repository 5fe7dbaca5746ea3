package hearsay.engine.node;

import hearsay.engine.node.peer.Peer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// A rate limiter for the state exchanges that follow a digest mismatch.
///
/// During a stream of updates, digests usually differ only by deltas in flight, so most state
/// exchanges would be wasted. A recently updated node exchanges state rarely and serves peers in
/// FIFO order, so every missed update is still found eventually. An idle node exchanges state with
/// each peer as soon as the previous reply has had time to arrive.
///
/// Only configured and discovered peers queue for an exchange, which bounds their waiting time. A
/// later anti-entropy round retries any skipped exchange.
final class AntiEntropyThrottle {
  /// Deltas are assumed to be in flight for `sync interval / FLOWING_DIVISOR` after a state change.
  private static final int FLOWING_DIVISOR = 4;

  /// Number of sync intervals between state exchanges during a stream of updates.
  static final int INTERVALS_WHILE_FLOWING = 5;

  private final long flowingNanos;
  private final long pauseWhileFlowingNanos;
  private long lastChangeNanos = Peer.NEVER;
  private long lastTurnNanos = Peer.NEVER;

  private final Map<Peer, Long> exchanges = new HashMap<>();

  private final SequencedSet<Peer> waiting = new LinkedHashSet<>();

  AntiEntropyThrottle(long syncIntervalNanos) {
    this.flowingNanos = syncIntervalNanos / FLOWING_DIVISOR;
    this.pauseWhileFlowingNanos = INTERVALS_WHILE_FLOWING * syncIntervalNanos;
  }

  void stateChanged(long nowNanos) {
    lastChangeNanos = nowNanos;
  }

  /// Whether the state changed so recently that a mismatch is probably due to deltas in flight.
  boolean isFlowing(long nowNanos) {
    return isWithin(lastChangeNanos, flowingNanos, nowNanos);
  }

  /// Moves a newly reachable peer to the front of the queue, since it may hold many new updates.
  void prioritize(Peer peer) {
    waiting.remove(peer);
    waiting.addFirst(peer);
    lastTurnNanos = Peer.NEVER;
  }

  /// Returns the peer with which the caller must exchange state after a digest mismatch, or null.
  /// During a stream of updates, the longest-waiting peer is chosen.
  @Nullable Peer nextPartner(Peer differing, long nowNanos) {
    if (isPausing(differing, nowNanos)) {
      return null;
    }
    var next = differing;
    if (isFlowing(nowNanos)) {
      waiting.add(differing);
      if (isWithin(lastTurnNanos, pauseWhileFlowingNanos, nowNanos)) {
        return null;
      }
      next = waiting.removeFirst();
    } else {
      waiting.clear(); // those mismatches were due to deltas in flight
    }
    lastTurnNanos = nowNanos;
    exchanges.put(next, nowNanos);
    return next;
  }

  /// Records that the peer started a state exchange. This prevents an outdated digest from that
  /// peer from triggering a second exchange.
  void exchanged(Peer peer, long nowNanos) {
    exchanges.put(peer, nowNanos);
  }

  /// Returns whether this node may reply to a mismatching digest with its own digest, which prompts
  /// the peer to send its state. The replies are rate-limited to prevent an endless exchange.
  boolean mayReplyWithDigest(Peer peer, long nowNanos) {
    boolean mayAsk = !isPausing(peer, nowNanos);
    if (mayAsk) {
      exchanges.put(peer, nowNanos);
    }
    return mayAsk;
  }

  void remove(Peer peer) {
    exchanges.remove(peer);
    waiting.remove(peer);
  }

  private boolean isPausing(Peer peer, long nowNanos) {
    return isWithin(exchanges.getOrDefault(peer, Peer.NEVER), flowingNanos, nowNanos);
  }

  private static boolean isWithin(long sinceNanos, long spanNanos, long nowNanos) {
    return sinceNanos != Peer.NEVER && nowNanos - sinceNanos < spanNanos;
  }
}
