package hearsay.journal;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import org.jspecify.annotations.Nullable;

/// A cursor that feeds journal entries to a reader in bounded batches. Not thread-safe.
///
/// The reader restarts from the base snapshot if unread entries are evicted or the journal is
/// replaced.
public final class JournalCursor {
  public interface Reader {
    /// Resets the reader to the snapshot `base`. `wallMillis` is the epoch time of the next entry.
    void begin(ClusterSnapshot base, long wallMillis);

    void accept(JournalEntry entry);
  }

  private final int batchSize;
  private final Reader reader;
  private @Nullable Journal journal;
  private long position;

  public JournalCursor(int batchSize, Reader reader) {
    this.batchSize = batchSize;
    this.reader = reader;
  }

  public long position() {
    return position;
  }

  /// Passes the next batch of entries to the reader, and returns whether the reader was called.
  public boolean advance(Journal source) {
    return advance(source, Long.MAX_VALUE);
  }

  /// Passes the next batch of entries to the reader, stopping before journal position `end`.
  public boolean advance(Journal source, long end) {
    var isReset = journal != source || position < source.begin();
    if (isReset && !begin(source)) {
      return false;
    }
    var before = position;
    for (var entry : source.read(position, Math.clamp(end - position, 0, batchSize))) {
      if (entry.position() != position) {
        reset(); // entries were evicted concurrently
        return true;
      }
      reader.accept(entry);
      position++;
    }
    return isReset || position > before;
  }

  private boolean begin(Journal source) {
    var base = source.base();
    var first = source.read(base.position(), 1);
    if (first.isEmpty()) {
      return false;
    }
    journal = source;
    position = base.position();
    reader.begin(base, first.getFirst().wallMillis());
    return true;
  }

  /// Makes the next read start at the oldest retained entry.
  public void reset() {
    journal = null;
  }
}
