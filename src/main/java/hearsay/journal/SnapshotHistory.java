package hearsay.journal;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A cache of snapshots at the segment boundaries of a journal. Not thread-safe.
///
/// Intermediate snapshots (checkpoints) are held by soft references, because they can be recomputed
/// from the journal.
final class SnapshotHistory {
  interface Source {
    List<JournalEntry> read(long position, int max);
  }

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotHistory.class);

  private ClusterSnapshot base;

  private ClusterSnapshot furthest;

  private final TreeMap<Long, SoftReference<ClusterSnapshot>> checkpoints = new TreeMap<>();

  SnapshotHistory(ClusterSnapshot base) {
    this.base = base;
    this.furthest = base;
  }

  /// Returns a cache that shares this one's snapshots up to `last`, which must be one of them.
  SnapshotHistory until(ClusterSnapshot last) {
    var copy = new SnapshotHistory(base);
    copy.checkpoints.putAll(checkpoints.headMap(last.position(), true));
    copy.furthest = last;
    return copy;
  }

  ClusterSnapshot base() {
    return base;
  }

  /// Advances a snapshot towards `position` by at most one segment of entries. Starts from the
  /// snapshot `reached`, unless a cached snapshot is closer to `position`. The position must not
  /// precede the base snapshot.
  ClusterSnapshot towards(long position, ClusterSnapshot reached, Source source) {
    var nearest = nearest(position);
    var start = reached.position() > nearest.position() ? reached : nearest;
    return foldSegment(start, position, source);
  }

  void evictBefore(long position, Source source) {
    var newBase = nearest(position);
    while (newBase.position() < position) {
      newBase = foldSegment(newBase, position, source);
    }
    base = newBase;
    if (furthest.position() < position) {
      furthest = base;
    }
    checkpoints.headMap(position, true).clear();
  }

  private ClusterSnapshot nearest(long position) {
    if (furthest.position() <= position) {
      return furthest;
    }
    for (var checkpoint : checkpoints.headMap(position, true).descendingMap().values()) {
      @Nullable ClusterSnapshot snapshot = checkpoint.get();
      if (snapshot != null) {
        return snapshot;
      }
    }
    return base;
  }

  /// Applies entries up to `end` or the next segment boundary. Snapshots at a boundary are cached.
  private ClusterSnapshot foldSegment(ClusterSnapshot start, long end, Source source) {
    long boundary = boundaryAfter(start.position());
    int count = (int) (Math.min(boundary, end) - start.position());
    if (count == 0) {
      return start;
    }
    var snapshot = fold(start, source.read(start.position(), count));
    if (snapshot.position() == boundary) {
      checkpoints.put(boundary, new SoftReference<>(snapshot));
    }
    if (snapshot.position() > furthest.position()) {
      furthest = snapshot;
    }
    return snapshot;
  }

  private static ClusterSnapshot fold(ClusterSnapshot start, List<JournalEntry> entries) {
    try {
      return ClusterFold.apply(start, entries);
    } catch (RuntimeException e) {
      return foldSkippingFailures(start, entries);
    }
  }

  /// Applies entries to a snapshot. An entry that cannot be applied is logged and skipped, so that
  /// one failure does not hide later events.
  private static ClusterSnapshot foldSkippingFailures(
      ClusterSnapshot start, List<JournalEntry> entries) {
    var snapshot = start;
    for (var entry : entries) {
      try {
        snapshot = ClusterFold.apply(snapshot, entry);
      } catch (RuntimeException e) {
        LOG.error("cannot apply journal event {}: {}", entry.position(), entry.event(), e);
        snapshot = ClusterFold.skip(snapshot, entry);
      }
    }
    return snapshot;
  }

  private static long boundaryAfter(long position) {
    return (position / EntryStore.SEGMENT_SIZE + 1) * EntryStore.SEGMENT_SIZE;
  }
}
