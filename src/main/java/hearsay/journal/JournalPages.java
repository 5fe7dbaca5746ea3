package hearsay.journal;

import hearsay.journal.event.JournalEntry;
import java.util.List;
import java.util.stream.Stream;

/// Lazy streams over a journal, read in pages so that appends are blocked only briefly.
public final class JournalPages {
  private static final int PAGE = 1_024;

  private JournalPages() {}

  /// Streams the retained entries from `from` (inclusive) to `end` (exclusive), oldest first.
  public static Stream<JournalEntry> forward(Journal journal, long from, long end) {
    long first = Math.max(from, journal.begin());
    long last = Math.min(end, journal.end());
    return Stream.iterate(first, start -> start < last, start -> start + PAGE)
        .flatMap(start -> page(journal, start, Math.min(start + PAGE, last)).stream());
  }

  /// Streams the retained entries before `end`, newest first.
  public static Stream<JournalEntry> backward(Journal journal, long end) {
    long first = journal.begin();
    long last = Math.min(end, journal.end());
    return Stream.iterate(last, to -> to > first, to -> to - PAGE)
        .flatMap(to -> page(journal, Math.max(first, to - PAGE), to).reversed().stream());
  }

  /// Reads the entries from `from` up to `end`. A concurrent eviction can make the journal return
  /// entries beyond this range, so those are filtered out.
  private static List<JournalEntry> page(Journal journal, long from, long end) {
    return journal.read(from, (int) (end - from)).stream()
        .filter(entry -> entry.position() < end)
        .toList();
  }
}
