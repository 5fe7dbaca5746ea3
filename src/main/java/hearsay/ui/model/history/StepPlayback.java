package hearsay.ui.model.history;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import java.util.List;

/// The playback of one step. It ends a little after the step's consequences are over, or when the
/// next step is due.
final class StepPlayback {
  /// The time for which the last animation may go on.
  private static final double TAIL_NANOS = Timeline.FADE_MILLIS * 1e6;

  private final long effectsEnd;
  private final long target;
  private boolean isSettled;
  private double tailNanos;

  /// @param effectsEnd the journal position after the step's immediate effects
  /// @param target the position at which the next step begins
  StepPlayback(long effectsEnd, long target) {
    this.effectsEnd = effectsEnd;
    this.target = target;
  }

  long target() {
    return target;
  }

  boolean isOver() {
    return tailNanos >= TAIL_NANOS;
  }

  /// Returns the entries that are due.
  List<JournalEntry> advance(Playback playback, Journal journal, double elapsedNanos) {
    var fresh = playback.advanceUpTo(target, journal, elapsedNanos);
    var now = playback.snapshot();
    isSettled =
        isSettled
            || now.position() >= Math.min(target, journal.end())
            || (now.position() >= effectsEnd && !fresh.isEmpty() && isAtRest(now, journal));
    if (isSettled) {
      tailNanos += elapsedNanos;
    }
    return fresh;
  }

  /// Heartbeats go on during a pause, so the playback would never reach the end of the journal.
  private static boolean isAtRest(ClusterSnapshot now, Journal journal) {
    return (now.isPaused() && now.atNanos() == journal.latest().atNanos())
        || Settling.isPlayedOut(now);
  }
}
