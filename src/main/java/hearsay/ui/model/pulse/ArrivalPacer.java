package hearsay.ui.model.pulse;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Makes the arrival of a waiting message one visible event. Such a message is received in no time,
/// so the views are kept at the moment before while it travels to its receiver. Then they all show
/// the result in the same frame. No entry is skipped or reordered. Application thread only.
public final class ArrivalPacer {
  /// The time that a message takes to its receiver, and to be compared there.
  static final long TRAVEL_NANOS = 900_000_000;

  /// Once the views have been kept back for this long, further arrivals are shown at once.
  static final long MAX_BACKLOG_NANOS = 2 * TRAVEL_NANOS;

  /// The wall clock of the views stands while they are kept back, so that an arrival's animations
  /// start from their beginning. It then runs faster by this share until it has caught up.
  private static final double CATCH_UP_RATE = 0.25;

  private final List<JournalEntry> backlog = new ArrayList<>();
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;
  private Approach approach = Approach.NONE;
  private long backlogSinceNanos;
  private long approachSinceNanos;
  private long lastRealNanos;
  private long wallNanos;
  private long wallLagNanos;

  public Approach approach() {
    return approach;
  }

  /// Whether the views are behind the timeline.
  public boolean isHolding() {
    return !backlog.isEmpty();
  }

  /// Returns the moment to show instead of `actual`.
  ///
  /// @param isAnimated false if no message is seen to travel, so that nothing is kept back
  public ShownMoment onFrame(ShownMoment actual, boolean isAnimated, long realNanos) {
    var caughtUpNanos = (long) (CATCH_UP_RATE * Math.max(0, realNanos - lastRealNanos));
    lastRealNanos = realNanos;
    if (actual.isJump() || (!isAnimated && !isHolding())) {
      backlog.clear();
      approach = Approach.NONE;
      shown = actual.snapshot();
      wallLagNanos = 0;
      return actual;
    }
    var wasHolding = isHolding();
    if (!wasHolding) {
      shown = actual.before();
      backlogSinceNanos = realNanos;
      wallLagNanos = Math.max(0, wallLagNanos - caughtUpNanos);
      wallNanos = actual.wallNanos() - wallLagNanos;
    } else {
      wallLagNanos = Math.max(0, actual.wallNanos() - wallNanos);
    }
    backlog.addAll(actual.fresh());
    var before = shown;
    var isTravelling = wasHolding && isAnimated && realNanos - approachSinceNanos < TRAVEL_NANOS;
    var fresh = isTravelling ? List.<JournalEntry>of() : release(actual, isAnimated, realNanos);
    approach =
        isHolding()
            ? new Approach(arriving(), (double) (realNanos - approachSinceNanos) / TRAVEL_NANOS)
            : Approach.NONE;
    return new ShownMoment(
        before, shown, fresh, false, actual.isLive(), actual.clusterNanos(), wallNanos);
  }

  /// Shows the entries up to the next arrival that is yet to be animated, and starts its approach.
  private List<JournalEntry> release(ShownMoment actual, boolean isAnimated, long realNanos) {
    var mayHold = isAnimated && realNanos - backlogSinceNanos < MAX_BACKLOG_NANOS;
    var released = backlog.subList(0, mayHold ? nextArrival() : backlog.size());
    var fresh = List.copyOf(released);
    released.clear();
    shown = isHolding() ? ClusterFold.apply(shown, fresh) : actual.snapshot();
    approachSinceNanos = realNanos;
    return fresh;
  }

  /// Returns the index in the backlog of the next arrival of a waiting message, or the backlog's
  /// size. The messages that have just approached do not count.
  private int nextArrival() {
    var named = new HashSet<FrameKey>();
    for (int i = 0; i < backlog.size(); i++) {
      var event = backlog.get(i).event();
      if (event instanceof JournalEvent.FrameHeld held && held.name() != null) {
        named.add(held.frame());
      } else if (event instanceof JournalEvent.FrameDelivered delivery
          && (named.contains(delivery.frame()) || waits(delivery.frame()))
          && !approach.frames().contains(delivery.frame())) {
        return i;
      }
    }
    return backlog.size();
  }

  /// The messages that are shown waiting, but whose arrival is in the backlog.
  private Set<FrameKey> arriving() {
    var frames = new HashSet<FrameKey>();
    for (var entry : backlog) {
      if (entry.event() instanceof JournalEvent.FrameDelivered it && waits(it.frame())) {
        frames.add(it.frame());
      }
    }
    return frames;
  }

  private boolean waits(FrameKey frame) {
    var flight = shown.flights().get(frame);
    return flight != null && flight.waits();
  }
}
