package hearsay.ui.timeline;

import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An incremental index that records which journal entries match a filter. It omits entries removed
/// by journal compaction.
final class EventIndex implements JournalCursor.Reader {
  /// Limits the work per frame, so that a long journal does not freeze the window.
  private static final int MAX_ENTRIES_PER_READ = 4_000;

  /// Describes how reading the journal changed the index. Either the index was reset, or old rows
  /// were removed and new rows were added.
  record Change(boolean isReset, int removed, int added) {
    boolean hasChanges() {
      return isReset || removed > 0 || added > 0;
    }
  }

  private EventFilter filter = EventFilter.ALL;
  private @Nullable Journal journal;
  private final JournalCursor cursor = new JournalCursor(MAX_ENTRIES_PER_READ, this);
  private boolean isReset;
  private long[] positions = new long[1_024];
  private int first;
  private int end;

  void setFilter(EventFilter wanted) {
    if (!wanted.equals(filter)) {
      filter = wanted;
      reset();
    }
  }

  void reset() {
    cursor.reset();
  }

  int size() {
    return end - first;
  }

  /// Returns the journal entry for a row. If compaction has removed that entry, returns the oldest
  /// remaining entry instead.
  JournalEntry entry(int index) {
    var source = journal;
    if (source == null) {
      throw new IndexOutOfBoundsException(index);
    }
    return source.read(positions[first + index], 1).getFirst();
  }

  /// Returns the row of the last event at or before a journal position, or -1 if there is none.
  int indexAt(long position) {
    var found = Arrays.binarySearch(positions, first, end, position);
    return (found >= 0 ? found : -found - 2) - first;
  }

  Change read(Journal source) {
    isReset = !source.equals(journal);
    journal = source;
    var removed = dropBefore(source.begin());
    var before = size();
    cursor.advance(source);
    return new Change(isReset, removed, size() - (isReset ? 0 : before));
  }

  @Override
  public void begin(ClusterSnapshot base, long wallMillis) {
    isReset = true;
    first = 0;
    end = 0;
  }

  @Override
  public void accept(JournalEntry entry) {
    if (filter.matches(entry, this::names)) {
      add(entry.position());
    }
  }

  private ClusterSnapshot names() {
    return journal == null ? ClusterSnapshot.EMPTY : journal.latest();
  }

  private int dropBefore(long begin) {
    var kept = first;
    while (kept < end && positions[kept] < begin) {
      kept++;
    }
    var removed = kept - first;
    first = kept;
    return removed;
  }

  private void add(long position) {
    if (end == positions.length) {
      var size = size();
      // Reuse the array if more than half of it has been dropped.
      var target = first > positions.length / 2 ? positions : new long[2 * positions.length];
      System.arraycopy(positions, first, target, 0, size);
      positions = target;
      first = 0;
      end = size;
    }
    positions[end++] = position;
  }
}
