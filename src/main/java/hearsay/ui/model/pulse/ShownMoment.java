package hearsay.ui.model.pulse;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;

/// The state displayed in one frame. Views have no other input, so drawing is reproducible.
///
/// @param fresh the journal entries from `before` to `snapshot`, oldest first; if `isJump` is set,
///   the entries of the preceding few seconds
/// @param isJump whether views must discard cached state because this frame does not follow on from
///   the previous frame
/// @param clusterNanos the cluster time, which determines where in-flight messages are drawn
/// @param wallNanos the wall-clock time since the epoch, which drives fade animations
public record ShownMoment(
    ClusterSnapshot before,
    ClusterSnapshot snapshot,
    List<JournalEntry> fresh,
    boolean isJump,
    boolean isLive,
    long clusterNanos,
    long wallNanos) {
  /// Returns the wall-clock time in whole seconds. All displayed timers advance together when this
  /// value changes, so an idle view redraws only once a second.
  public long second() {
    return wallNanos / 1_000_000_000;
  }

  /// The cluster time at the start of the current [#second], for displayed timers. The result is
  /// rounded to 0.1 s because the cluster clock and the wall clock are not read simultaneously.
  public long timerNanos() {
    var tick = Math.max(1, 1e8 * snapshot.clockRate());
    var since = snapshot.isPaused() ? 0 : wallNanos % 1_000_000_000 * snapshot.clockRate();
    return (long) (Math.rint((clusterNanos - since) / tick) * tick);
  }

  /// The redraw interval for views that visit every node or link: 1 ms per node, but at least
  /// `minNanos`. Redrawing such views less often leaves time to animate messages.
  public long redrawIntervalNanos(long minNanos) {
    return Math.max(minNanos, 1_000_000L * snapshot.nodes().size());
  }

  ShownMoment asJump() {
    return isJump
        ? this
        : new ShownMoment(before, snapshot, fresh, true, isLive, clusterNanos, wallNanos);
  }
}
