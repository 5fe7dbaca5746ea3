package hearsay.journal;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Reads what a correct node clock shows during a run: the time on the timeline, which does not
/// depend on the message delay and includes pauses.
///
/// @param epochMillis the time at the start of the run, which is 0 unless the run is a fork
/// @param followsClusterTime whether this is a recording whose timestamps are in cluster time, as
///   those of earlier releases are
record CorrectTime(long epochMillis, boolean followsClusterTime) {
  static final CorrectTime FROM_ZERO = new CorrectTime(0, false);

  private static CorrectTime of(JournalEvent.Forked fork) {
    var cart = fork.operations().cart();
    return cart == null
        ? FROM_ZERO
        : new CorrectTime(
            cart.epochMillis() + TimeUnit.NANOSECONDS.toMillis(fork.fromNanos()), false);
  }

  /// A recording does not name its kind of clock, but a timestamp that is ahead of cluster time
  /// moves the epoch of the ledger.
  static CorrectTime ofRecording(
      ClusterSnapshot base, List<JournalEntry> first, ClusterSnapshot last) {
    var start = FROM_ZERO;
    for (var entry : first) {
      if (entry.event() instanceof JournalEvent.Forked fork) {
        start = of(fork);
      }
    }
    var ledger = last.cartLedger();
    long firstEpoch = Math.max(start.epochMillis, base.cartLedger().epochMillis());
    return new CorrectTime(
        start.epochMillis, !ledger.entries().isEmpty() && ledger.epochMillis() == firstEpoch);
  }

  /// Returns the time at `elapsedMillis` on the timeline. It is never before the latest update.
  long at(ClusterSnapshot snapshot, long elapsedMillis) {
    return followsClusterTime
        ? snapshot.clockMillis()
        : Math.max(snapshot.clockMillis(), epochMillis + elapsedMillis);
  }
}
