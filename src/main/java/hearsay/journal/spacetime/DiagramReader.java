package hearsay.journal.spacetime;

import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.concurrent.atomic.AtomicReference;

/// An incremental reader that keeps a [DiagramIndex] up to date with a journal.
public final class DiagramReader implements JournalCursor.Reader {
  /// The maximum number of entries per read, so that a long journal cannot freeze the window.
  static final int BATCH_SIZE = 8_000;

  private final JournalCursor cursor = new JournalCursor(BATCH_SIZE, this);
  private Journal journal = new Journal(() -> 0);
  private DiagramIndex index = indexFrom(ClusterSnapshot.EMPTY);

  /// Indexes all entries before position `to` in one blocking call.
  public static DiagramIndex readAll(Journal journal, long to) {
    var reader = new DiagramReader();
    reader.journal = journal;
    reader.begin(journal.base(), 0); // the cursor does not begin in a journal without entries
    DiagramIndex index;
    do {
      index = reader.read(journal, to, Long.MAX_VALUE);
    } while (index.end() < Math.min(to, journal.end()));
    return index;
  }

  /// Indexes the next batch of entries before position `to`. `nowMillis` is the displayed
  /// wall-clock time.
  public DiagramIndex read(Journal source, long to, long nowMillis) {
    journal = source;
    cursor.advance(source, to);
    index.forgetBefore(source.begin());
    if (index.end() >= Math.min(to, source.end())) {
      index.bands().caughtUp(nowMillis);
    }
    return index;
  }

  /// Makes the next read start afresh if entries from `position` on have been indexed.
  public void forgetFrom(long position) {
    if (cursor.position() > position) {
      cursor.reset();
    }
  }

  @Override
  public void begin(ClusterSnapshot base, long wallMillis) {
    index = indexFrom(base);
  }

  @Override
  public void accept(JournalEntry entry) {
    index.add(entry);
  }

  private DiagramIndex indexFrom(ClusterSnapshot base) {
    // Labels ask for one event after another, so each snapshot continues from the previous one.
    var source = journal;
    var previous = new AtomicReference<>(base);
    return new DiagramIndex(base, at -> previous.updateAndGet(near -> source.snapshotAt(at, near)));
  }
}
