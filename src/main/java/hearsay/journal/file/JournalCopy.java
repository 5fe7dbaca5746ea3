package hearsay.journal.file;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import java.util.ArrayList;

/// A factory for consistent, read-only copies of a live journal.
public final class JournalCopy {
  /// The number of entries copied at a time. Other threads cannot append while a chunk is copied.
  private static final int CHUNK = 4_096;

  private JournalCopy() {}

  /// Returns a shallow copy of the journal. Other threads may append during the call.
  public static Journal of(Journal journal) {
    long end = journal.end();
    var entries = new ArrayList<JournalEntry>();
    long next = journal.begin();
    while (next < end) {
      var chunk = journal.read(next, (int) Math.min(CHUNK, end - next));
      if (chunk.isEmpty()) {
        break;
      }
      if (chunk.getFirst().position() > next) {
        entries.clear(); // entries were evicted concurrently, so restart after the gap
      }
      entries.addAll(chunk);
      next = chunk.getLast().position() + 1;
    }
    // Read the base last: it only advances, so it cannot precede the copied entries.
    var base = journal.base();
    entries.removeIf(entry -> entry.position() < base.position());
    return Journal.recorded(base, entries, journal.originMillis());
  }
}
