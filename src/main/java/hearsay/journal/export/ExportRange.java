package hearsay.journal.export;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.util.function.DoubleConsumer;

/// A range of entries to export from a read-only journal. `from` is inclusive and `to` exclusive.
record ExportRange(Journal journal, long from, long to, DoubleConsumer progress) {
  private static final int CHUNK = 1_024;
  private static final int MILLI_DIGITS = 3;

  /// Creates a range, clamped to the entries that the journal still holds. The range is empty if
  /// `from` is greater than `to`.
  static ExportRange of(Journal journal, long from, long to, DoubleConsumer progress) {
    long first = Math.clamp(from, journal.begin(), journal.end());
    return new ExportRange(journal, first, Math.clamp(to, first, journal.end()), progress);
  }

  interface Reader {
    void accept(JournalEntry entry) throws IOException;
  }

  /// Returns the cluster's state before the first entry of this range.
  ClusterSnapshot start() {
    return journal.snapshotAt(from);
  }

  /// Returns the real time from the start of the run to `entry`, in seconds with three decimals.
  BigDecimal seconds(JournalEntry entry) {
    return BigDecimal.valueOf(
        Math.max(0, entry.wallMillis() - journal.originMillis()), MILLI_DIGITS);
  }

  BigDecimal startSeconds() {
    return journal.end() == journal.begin()
        ? BigDecimal.valueOf(0, MILLI_DIGITS)
        : seconds(journal.entry(from - 1));
  }

  /// Visits the entries in order, and reports progress from 0 to 1.
  void forEach(Reader reader) throws IOException {
    for (long next = from; next < to; next += CHUNK) {
      progress.accept((double) (next - from) / (to - from));
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("the export was cancelled");
      }
      for (var entry : journal.read(next, (int) Math.min(CHUNK, to - next))) {
        reader.accept(entry);
      }
    }
  }
}
