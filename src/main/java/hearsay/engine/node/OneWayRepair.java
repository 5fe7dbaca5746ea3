package hearsay.engine.node;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.protocol.Message;
import java.util.HashMap;
import java.util.Map;

/// Anti-entropy over a link that works in only one direction. A digest exchange cannot complete if
/// the peer does not reply. Such a peer may still receive messages, so it is sent the full state.
///
/// The state is sent at most once per round. An unchanged state is resent with exponential backoff,
/// because most unresponsive peers are simply down.
final class OneWayRepair {
  static final int FIRST_PAUSE_INTERVALS = 5;

  /// Maximum number of sync intervals between resends: about a minute by default.
  static final int MAX_PAUSE_INTERVALS = 320;

  private record SentState(StateHash hash, long atNanos, long pauseNanos) {}

  private final Outbox outbox;
  private final long syncIntervalNanos;

  private final Map<Peer, SentState> lastSent = new HashMap<>();

  OneWayRepair(Outbox outbox, long syncIntervalNanos) {
    this.outbox = outbox;
    this.syncIntervalNanos = syncIntervalNanos;
  }

  void sendIfSilent(Peer peer, PnCounter state, long nowNanos) {
    if (peer.isActive()) {
      lastSent.remove(peer);
      return;
    }
    if (!peer.isReachable) {
      return;
    }
    var last = lastSent.get(peer);
    var repeated = last != null && last.hash().equals(state.hash()) ? last : null;
    boolean isTooSoon = repeated != null && nowNanos - repeated.atNanos() < repeated.pauseNanos();
    if (state.isEmpty() || isTooSoon) {
      return;
    }
    outbox.send(peer.address(), new Message.State(state));
    lastSent.put(
        peer,
        new SentState(
            state.hash(),
            nowNanos,
            repeated == null ? FIRST_PAUSE_INTERVALS * syncIntervalNanos : longer(repeated)));
  }

  void peerForgotten(Peer peer) {
    lastSent.remove(peer);
  }

  private long longer(SentState last) {
    return Math.min(2 * last.pauseNanos(), MAX_PAUSE_INTERVALS * syncIntervalNanos);
  }
}
