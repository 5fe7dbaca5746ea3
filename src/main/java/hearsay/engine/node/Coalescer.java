package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.node.peer.Peer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// Adaptive per-peer batching of outgoing deltas or grafts. An isolated update is sent immediately.
/// A stream of updates is batched in a time window that doubles whenever it collects several
/// updates.
///
/// Some clients wait for each update to propagate before making the next, and batching would only
/// slow them down. Updates that arrive one at a time are therefore usually sent immediately.
/// Occasionally, one is delayed to test whether more updates follow.
///
/// A batch stores only replica IDs. Their counter entries are read when the delta is sent.
final class Coalescer {
  /// Minimum gap between unbatched deltas, roughly the time that an update takes to reach all
  /// nodes.
  static final long SPACING_NANOS = 250_000L;

  /// Initial batching window, long enough to catch the rest of a typical burst.
  static final long FIRST_WINDOW_NANOS = 1_000_000L;

  /// The maximum batching window. At this length, a peer is sent at most 50 deltas per second, and
  /// users notice no delay. An update that follows an idle period this long is sent immediately.
  static final long MAX_WINDOW_NANOS = 20_000_000L;

  /// Number of queued replica IDs at which a peer's batch is sent early, to bound memory and
  /// message size.
  static final int MAX_WAITING_ACTORS = 1_000;

  /// The size of `numbers` at which all batches are sent early. `numbers` must stay small because
  /// every flush scans it. It can be cleared only after all pending batches have been sent.
  static final int MAX_NUMBERED_ACTORS = 2 * MAX_WAITING_ACTORS;

  /// The initial number of updates that are sent unbatched before one is delayed to test whether
  /// batching helps. The number is multiplied by [#PROBE_GAP_GROWTH] whenever no batch forms.
  static final int FIRST_PROBE_GAP = 4;

  /// The maximum number of unbatched updates between two tests of whether batching helps.
  static final int MAX_PROBE_GAP = 1_024;

  private static final int PROBE_GAP_GROWTH = 4;

  /// An empty bit set that is shared to save memory. It must not be modified.
  private static final BitSet NONE = new BitSet(0);

  private static final class Lane {
    final Peer peer;
    long sentNanos;
    long windowNanos;

    /// The replica IDs with pending updates, as numbered by `ActorNumbers`.
    BitSet waiting = NONE;

    boolean isBatch;

    /// Whether the first pending update had to wait for the end of the batching window.
    boolean isDelayed;

    /// The number of updates to send unbatched before the next test of whether batching helps.
    int untilProbe = FIRST_PROBE_GAP;

    /// The value to which [#untilProbe] is reset when delaying an update fails to form a batch.
    int probeGap = PROBE_GAP_GROWTH * FIRST_PROBE_GAP;

    Lane(Peer peer, long nowNanos) {
      this.peer = peer;
      this.sentNanos = nowNanos - MAX_WINDOW_NANOS;
    }

    long dueNanos() {
      return sentNanos + windowNanos;
    }

    /// Returns whether this batch may be sent early, together with another peer's batch. If the two
    /// were sent apart, the first recipient would forward updates that this node is about to send.
    boolean isNearlyDue(long nowNanos) {
      return nowNanos - sentNanos >= windowNanos / 2;
    }

    boolean isDue(long nowNanos) {
      return windowNanos == 0
          || nowNanos >= dueNanos()
          || waiting.cardinality() >= MAX_WAITING_ACTORS;
    }

    void begin(long nowNanos) {
      long idleNanos = nowNanos - sentNanos;
      if (idleNanos >= MAX_WINDOW_NANOS) {
        windowNanos = 0;
      } else if (untilProbe > 0) {
        windowNanos = SPACING_NANOS;
      } else {
        // In a stream, the next update should follow after a similar gap.
        windowNanos = Math.clamp(5 * idleNanos / 2, windowNanos, MAX_WINDOW_NANOS);
      }

      waiting = new BitSet();
      isBatch = false;
      isDelayed = !isDue(nowNanos);
    }

    void sent(long nowNanos) {
      sentNanos = nowNanos;
      if (isBatch) {
        untilProbe = 0;
        probeGap = FIRST_PROBE_GAP;
        windowNanos = Math.clamp(2 * windowNanos, FIRST_WINDOW_NANOS, MAX_WINDOW_NANOS);
      } else if (isDelayed) {
        untilProbe = probeGap;
        probeGap = Math.min(PROBE_GAP_GROWTH * probeGap, MAX_PROBE_GAP);
      } else if (windowNanos == 0) {
        windowNanos = SPACING_NANOS;
      } else {
        untilProbe--;
      }
    }
  }

  /// The replica IDs that have been queued since all batches were last empty.
  private final ActorNumbers numbers = new ActorNumbers();

  private final Map<Peer, Lane> lanes = new HashMap<>();

  /// The non-empty per-peer batches, in insertion order so that simulations are deterministic.
  private final List<Lane> pendingLanes = new ArrayList<>();

  void add(Peer peer, ActorId actor, long nowNanos) {
    var lane = lanes.get(peer);
    if (lane == null) {
      lane = new Lane(peer, nowNanos);
      lanes.put(peer, lane);
    }
    if (lane.waiting.isEmpty()) {
      lane.begin(nowNanos);
      pendingLanes.add(lane);
    } else {
      lane.isBatch = true;
    }
    lane.waiting.set(numbers.of(actor));
  }

  boolean isWaiting(Peer peer) {
    var lane = lanes.get(peer);
    return lane != null && !lane.waiting.isEmpty();
  }

  void drop(Peer peer, ActorId actor) {
    var lane = lanes.get(peer);
    int number = lane == null || lane.waiting.isEmpty() ? -1 : numbers.find(actor);
    if (lane != null && number >= 0) {
      lane.waiting.clear(number);
      if (lane.waiting.isEmpty()) {
        clear(lane);
      }
    }
  }

  void dropAll(Peer peer) {
    var lane = lanes.remove(peer);
    if (lane != null) {
      clear(lane);
    }
  }

  /// Passes the peer and sorted replica IDs of each due batch to `sender`, oldest batch first.
  void flush(long nowNanos, BiConsumer<Peer, List<ActorId>> sender) {
    boolean isFull = numbers.size() >= MAX_NUMBERED_ACTORS;
    boolean isAnyDue = isFull;
    for (var lane : pendingLanes) {
      isAnyDue |= lane.isDue(nowNanos);
    }
    for (int i = 0; isAnyDue && i < pendingLanes.size(); ) {
      var lane = pendingLanes.get(i);
      if (!isFull && !lane.isNearlyDue(nowNanos) && !lane.isDue(nowNanos)) {
        i++;
        continue;
      }
      var actors = numbers.actors(lane.waiting);
      clear(lane);
      lane.sent(nowNanos);
      sender.accept(lane.peer, actors);
    }
  }

  /// Returns when the next batch must be sent, or [Long#MAX_VALUE] if nothing is pending.
  long nextDueNanos() {
    long next = Long.MAX_VALUE;
    for (var lane : pendingLanes) {
      next = Math.min(next, lane.dueNanos());
    }
    return next;
  }

  private void clear(Lane lane) {
    lane.waiting = NONE;
    pendingLanes.remove(lane);
    if (pendingLanes.isEmpty()) {
      numbers.clear();
    }
  }
}
