package hearsay.engine.node;

import hearsay.engine.crdt.StateHash;
import hearsay.engine.node.peer.Peer;
import java.util.HashMap;
import java.util.Map;

/// Exponential backoff for differences that anti-entropy cannot repair. Nodes that reach the
/// [ActorLimit] with different replica IDs never converge, so exchanging full states after every
/// digest would be pointless. The backoff is reset when this node's or the peer's state changes.
final class UnrepairableDiffs {
  /// The initial backoff in sync intervals (5 s by default). It is long because each exchange can
  /// transfer megabytes.
  static final int FIRST_PAUSE_INTERVALS = 25;

  /// Maximum backoff as a multiple of the initial one: 80 seconds by default.
  static final int MAX_PAUSE_FACTOR = 16;

  private record Difference(StateHash own, StateHash theirs) {}

  private record Exchange(Difference difference, long atNanos, long pauseNanos) {}

  private final long firstPauseNanos;

  private final Map<Peer, Exchange> last = new HashMap<>();

  UnrepairableDiffs(long syncIntervalNanos) {
    this.firstPauseNanos = FIRST_PAUSE_INTERVALS * syncIntervalNanos;
  }

  boolean isBackingOff(Peer peer, StateHash own, StateHash theirs, long nowNanos) {
    var exchange = last.get(peer);
    if (exchange == null) {
      return false;
    }
    boolean isSame = exchange.difference().equals(new Difference(own, theirs));
    return nowNanos - exchange.atNanos() < (isSame ? exchange.pauseNanos() : firstPauseNanos);
  }

  /// Records a state exchange that this node started while its counter was at the `ActorLimit`.
  void exchanged(Peer peer, StateHash own, StateHash theirs, long nowNanos) {
    var difference = new Difference(own, theirs);
    var before = last.get(peer);
    long pauseNanos =
        before != null && before.difference().equals(difference)
            ? Math.min(2 * before.pauseNanos(), MAX_PAUSE_FACTOR * firstPauseNanos)
            : firstPauseNanos;
    last.put(peer, new Exchange(difference, nowNanos, pauseNanos));
  }

  void forget(Peer peer) {
    last.remove(peer);
  }
}
