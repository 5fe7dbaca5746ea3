package hearsay.journal;

import hearsay.journal.event.JournalEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/// Segmented storage for a journal's entries. Entries are appended at the end and evicted from the
/// front, one segment at a time. Not thread-safe.
final class EntryStore {
  /// The number of journal entries per segment. Entries are evicted one segment at a time, and
  /// applying one segment to a snapshot takes about 1 ms.
  static final int SEGMENT_SIZE = 1_024;

  /// A block of entries, indexed by position modulo [#SEGMENT_SIZE]. Unused slots are null.
  private static final class Segment {
    final JournalEntry[] entries = new JournalEntry[SEGMENT_SIZE];
    long bytes;
  }

  private final int maxSegments;
  private final long maxBytes;
  private final ArrayList<Segment> segments = new ArrayList<>();

  /// The index of the oldest retained segment, where segment 0 starts at journal position 0.
  private long firstSegment;

  /// The journal position of the oldest entry, which need not be at a segment boundary.
  private long begin;

  private long end;
  private long bytes;

  /// Creates a store that keeps at least `capacity` entries, provided that they fit in `maxBytes`.
  EntryStore(long begin, int capacity, long maxBytes) {
    this.begin = begin;
    this.end = begin;
    this.firstSegment = begin / SEGMENT_SIZE;
    this.maxSegments = Math.max(2, (capacity + SEGMENT_SIZE - 1) / SEGMENT_SIZE + 1);
    this.maxBytes = maxBytes;
  }

  long begin() {
    return begin;
  }

  long end() {
    return end;
  }

  /// Appends an entry whose position is [#end].
  void append(JournalEntry entry) {
    long segmentNumber = end / SEGMENT_SIZE - firstSegment;
    if (segmentNumber == segments.size()) {
      segments.add(new Segment());
    }
    var segment = segments.getLast();
    long weight = EntryWeight.bytes(entry.event());
    segment.entries[(int) (end % SEGMENT_SIZE)] = entry;
    segment.bytes += weight;
    bytes += weight;
    end++;
  }

  /// Returns the fraction of the capacity in use, or 0 while there are at most two segments.
  double fillRatio() {
    return segments.size() <= 2
        ? 0
        : Math.max((double) segments.size() / maxSegments, (double) bytes / maxBytes);
  }

  long afterFirstSegment() {
    return (firstSegment + 1) * SEGMENT_SIZE;
  }

  void evictSegment() {
    bytes -= segments.removeFirst().bytes;
    begin = afterFirstSegment();
    firstSegment++;
  }

  List<JournalEntry> read(long position, int max) {
    long from = Math.max(position, begin);
    int count = (int) Math.max(0, Math.min(max, end - from));
    var entries = new ArrayList<JournalEntry>(count);
    for (long next = from; next < from + count; next++) {
      entries.add(at(next));
    }
    return entries;
  }

  /// Returns the journal position that follows the last entry whose `time` is at most `limit`.
  long positionAfter(ToLongFunction<JournalEntry> time, long limit) {
    long low = begin;
    long high = end;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (time.applyAsLong(at(middle)) <= limit) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private JournalEntry at(long position) {
    var segment = segments.get((int) (position / SEGMENT_SIZE - firstSegment));
    return segment.entries[(int) (position % SEGMENT_SIZE)];
  }
}
