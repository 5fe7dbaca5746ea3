package hearsay.journal;

import static hearsay.base.contract.Contract.require;

import hearsay.base.concurrent.Scheduler;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/// The event log of a cluster. It is append-only. Thread-safe.
///
/// Both the number of entries and their memory use are limited. Compaction applies the oldest
/// entries to a base snapshot and then evicts them, so the state at every retained position can
/// still be reconstructed. Snapshots are computed under a separate lock and do not block appends.
public final class Journal {
  /// Number of leading entries that are searched for a [JournalEvent.Forked] event.
  private static final int FORK_ENTRIES = 4;

  /// The default number of retained entries, enough for several minutes of heavy use.
  public static final int DEFAULT_CAPACITY = 200_000;

  /// The memory limit for the journal's entries, as estimated by [EntryWeight]. A 5-node cluster
  /// reaches the default entry limit first, and its journal then uses about 50 MB including
  /// snapshots. A 100-node cluster reaches the memory limit first, at about 100,000 entries and 70
  /// MB of heap.
  public static final long MAX_BYTES = 64L << 20;

  /// The maximum number of entries in a recording, equivalent to about 400 MB of heap.
  public static final int MAX_RECORDED = 2_000_000;

  /// Above this fill ratio, appending threads compact the journal themselves to bound memory.
  private static final double MAX_FILL = 1.25;

  /// The clocks and the background thread of a journal that can grow. All must be thread-safe.
  ///
  /// @param wallMillis monotonic time since the epoch
  public record Context(LongSupplier clusterNanos, LongSupplier wallMillis, Executor compactor) {
    Context(LongSupplier clusterNanos, Executor compactor) {
      this(clusterNanos, Scheduler.SYSTEM::wallMillis, compactor);
    }
  }

  private final Context context;

  private final boolean isRecorded;

  /// Guards [#store], [#lastNanos] and [#isCompactionPending]. This lock is a monitor because
  /// monitors spin before parking a thread, and parking takes much longer than an append.
  private final Object appendLock = new Object();

  private final EntryStore store;
  private long lastNanos = Long.MIN_VALUE;

  private volatile long originMillis;
  private volatile CorrectTime correctTime = CorrectTime.FROM_ZERO;

  /// The sum of the node clocks' jumps so far, by the position of the first entry after each jump.
  private final NavigableMap<Long, Long> jumps = new ConcurrentSkipListMap<>();

  private boolean isCompactionPending;
  private volatile boolean isSealed;

  /// Guards [#history], and must be acquired before [#appendLock]. Readers and compaction hold this
  /// lock for one segment of entries at a time. The lock is fair, so they take turns.
  private final ReentrantLock foldLock = new ReentrantLock(true);

  private SnapshotHistory history;

  /// Creates a journal that is compacted on the appending thread.
  ///
  /// @param clusterNanos the cluster clock, which must be thread-safe
  /// @param capacity the number of entries to retain, provided that they fit in [#MAX_BYTES]. It is
  ///   rounded up to a multiple of 1,024, and to at least 2,048.
  public Journal(LongSupplier clusterNanos, int capacity) {
    this(new Context(clusterNanos, Runnable::run), capacity, MAX_BYTES);
  }

  /// Creates a journal that is compacted in the background. Appending threads compact the journal
  /// themselves only when the journal is 25% over capacity.
  public Journal(Context context) {
    this(context, DEFAULT_CAPACITY, MAX_BYTES);
  }

  Journal(Context context, int capacity, long maxBytes) {
    require(capacity >= 1, "the capacity must be positive");
    require(maxBytes >= 1, "the memory limit must be positive");
    this.context = context;
    this.isRecorded = false;
    this.store = new EntryStore(0, capacity, maxBytes);
    this.history = new SnapshotHistory(ClusterSnapshot.EMPTY);
  }

  public Journal(LongSupplier clusterNanos) {
    this(clusterNanos, DEFAULT_CAPACITY);
  }

  private Journal(ClusterSnapshot base, List<JournalEntry> entries, long originMillis) {
    this.originMillis =
        entries.isEmpty() ? 0 : Math.min(originMillis, entries.getFirst().wallMillis());
    this.context = new Context(base::atNanos, Runnable::run);
    this.isRecorded = true;
    this.store = new EntryStore(base.position(), MAX_RECORDED, Long.MAX_VALUE);
    this.history = new SnapshotHistory(base);
    entries.forEach(store::append);
  }

  /// Copies `past` up to `last`. The caller holds its [#foldLock], so nothing is evicted meanwhile.
  private Journal(Journal past, ClusterSnapshot last, long ageMillis, Context context) {
    this.context = context;
    this.isRecorded = false;
    this.store = new EntryStore(past.begin(), DEFAULT_CAPACITY, MAX_BYTES);
    this.history = past.history.until(last);
    var entries = past.read(past.begin(), (int) (last.position() - past.begin()));
    long lastMillis = entries.isEmpty() ? past.originMillis : entries.getLast().wallMillis();
    long shiftMillis = context.wallMillis().getAsLong() - ageMillis - lastMillis;
    for (var it : entries) {
      store.append(
          new JournalEntry(it.position(), it.atNanos(), it.wallMillis() + shiftMillis, it.event()));
    }
    this.lastNanos = last.atNanos();
    this.originMillis = past.originMillis + shiftMillis;
    this.correctTime = new CorrectTime(past.correctTime.epochMillis(), false);
    jumps.putAll(past.jumps.headMap(last.position(), false));
  }

  /// Returns a journal that can grow, with the entries that led to `moment`, a snapshot of this
  /// one. The two share their events and snapshots, so nothing is folded again. If the moment has
  /// been evicted, the result ends at the base snapshot instead.
  ///
  /// @param ageMillis how long ago the last entry seems; all wall times are shifted alike
  public Journal continuedAt(ClusterSnapshot moment, long ageMillis, Context next) {
    foldLock.lock();
    try {
      var last = moment.position() < begin() ? history.base() : moment;
      return new Journal(this, last, ageMillis, next);
    } finally {
      foldLock.unlock();
    }
  }

  /// Returns a read-only copy of this journal up to position `end` (exclusive). The copy's
  /// snapshots are computed up front. Other threads may append during the call.
  public Journal recordedUntil(long end) {
    ClusterSnapshot first;
    List<JournalEntry> entries;
    foldLock.lock(); // excludes evictions, which would leave a gap after the base
    try {
      first = history.base();
      entries = JournalPages.forward(this, first.position(), end).toList();
    } finally {
      foldLock.unlock();
    }
    return recorded(first, entries, originMillis);
  }

  /// Creates a read-only journal from a base snapshot and the entries that follow. All entries are
  /// replayed up front, at about 500,000 per second, so that later seeks are fast.
  ///
  /// @throws IllegalArgumentException if journal positions have gaps, cluster time decreases, or
  ///   there are more than [#MAX_RECORDED] entries
  public static Journal recorded(ClusterSnapshot base, List<JournalEntry> entries) {
    return recorded(base, entries, Long.MAX_VALUE);
  }

  /// Creates a read-only journal for a run whose first entries were evicted. The run's start time
  /// is the earlier of `originMillis` and the time of the first entry.
  public static Journal recorded(
      ClusterSnapshot base, List<JournalEntry> entries, long originMillis) {
    if (entries.size() > MAX_RECORDED) {
      throw new IllegalArgumentException(
          "a recording may have at most %,d entries, but this one has %,d"
              .formatted(MAX_RECORDED, entries.size()));
    }
    long position = base.position();
    long atNanos = base.atNanos();
    for (var entry : entries) {
      if (entry.position() != position) {
        throw new IllegalArgumentException(
            "found entry %d where entry %d was expected".formatted(entry.position(), position));
      }
      // A fresh journal's base has no time yet.
      if (position > 0 && entry.atNanos() < atNanos) {
        throw new IllegalArgumentException(
            "entry %d has an earlier timestamp than the previous entry".formatted(position));
      }
      position++;
      atNanos = entry.atNanos();
    }
    var journal = new Journal(base, entries, originMillis);
    journal.correctTime =
        CorrectTime.ofRecording(base, journal.read(0, FORK_ENTRIES), journal.latest());
    return journal;
  }

  /// Returns the run's start time in epoch milliseconds, or 0 if the journal is empty.
  public long originMillis() {
    return originMillis;
  }

  /// Returns what a correct node clock shows at a time since the epoch, given the snapshot of then.
  public long clockMillis(ClusterSnapshot snapshot, long wallMillis) {
    return correctTime.at(snapshot, wallMillis - originMillis + jumpedBefore(snapshot.position()));
  }

  /// Returns what a correct node clock shows now in a journal that can grow.
  public long clockMillis() {
    long elapsedMillis = context.wallMillis().getAsLong() - originMillis;
    return correctTime.epochMillis() + elapsedMillis + jumpedBefore(Long.MAX_VALUE);
  }

  /// Notes that the node clocks jump forward before the next event. No event tells this for a
  /// custom counter, whose timestamps are not recorded. Call it from one thread at a time.
  public void clocksJumped(long millis) {
    jumps.put(end(), jumpedBefore(Long.MAX_VALUE) + millis);
    jumps.headMap(Objects.requireNonNullElse(jumps.lowerKey(begin()), 0L)).clear();
  }

  private long jumpedBefore(long position) {
    var latest = jumps.lowerEntry(position);
    return latest == null ? 0 : latest.getValue();
  }

  /// Returns the snapshot before the oldest retained entry.
  public ClusterSnapshot base() {
    foldLock.lock();
    try {
      return history.base();
    } finally {
      foldLock.unlock();
    }
  }

  /// Returns the entry at the given position, or empty if it is not retained. This is safer than
  /// checking [#begin] before reading, because another thread may evict entries at any time.
  public Optional<JournalEntry> find(long position) {
    return read(position, 1).stream().filter(entry -> entry.position() == position).findAny();
  }

  /// Returns the entry at a position below [#end]. If the requested entry has been evicted, the
  /// oldest retained entry is returned instead.
  public JournalEntry entry(long position) {
    var found = read(position, 1);
    require(!found.isEmpty(), "the position must be before the end of the journal");
    return found.getFirst();
  }

  /// Returns the position that follows the last retained entry whose time is at most `atNanos`.
  public long positionAt(long atNanos) {
    synchronized (appendLock) {
      return store.positionAfter(JournalEntry::atNanos, atNanos);
    }
  }

  /// Returns the position just after the last entry recorded at or before a wall-clock time.
  public long positionAtWall(long wallMillis) {
    synchronized (appendLock) {
      return store.positionAfter(JournalEntry::wallMillis, wallMillis);
    }
  }

  /// Appends an event and returns its journal position. Once the journal is full, one call in 1,024
  /// may also evict the oldest entries.
  public long append(JournalEvent event) {
    require(!isRecorded, "a recording is read-only");
    if (isSealed) {
      return end();
    }
    // Read outside the lock, because the clock has its own lock.
    long now = context.clusterNanos().getAsLong();
    double fill;
    long position;
    boolean shouldCompact;
    synchronized (appendLock) {
      // Threads may acquire the lock in a different order than they read the clock.
      lastNanos = Math.max(lastNanos, now);
      position = store.end();
      long wallMillis = context.wallMillis().getAsLong();
      if (position == 0) {
        originMillis = wallMillis;
      }
      store.append(new JournalEntry(position, lastNanos, wallMillis, event));
      fill = store.fillRatio();
      shouldCompact = fill > 1 && !isCompactionPending;
      isCompactionPending |= shouldCompact;
    }
    if (shouldCompact) {
      context.compactor().execute(this::compact);
    } else if (fill > MAX_FILL) {
      evictSegmentAbove(MAX_FILL);
    }
    return position;
  }

  /// Appends events so that a reader sees either all or none of them. The journal must not be
  /// empty. Any compaction is left to the next [#append].
  public void appendTogether(List<JournalEvent> events) {
    require(!isRecorded, "a recording is read-only");
    long now = context.clusterNanos().getAsLong();
    synchronized (appendLock) {
      lastNanos = Math.max(lastNanos, now);
      long wallMillis = context.wallMillis().getAsLong();
      for (var event : isSealed ? List.<JournalEvent>of() : events) {
        store.append(new JournalEntry(store.end(), lastNanos, wallMillis, event));
      }
    }
  }

  /// Whether this journal is a read-only recording.
  public boolean isRecorded() {
    return isRecorded;
  }

  /// Ignores all further events, so that a cluster's shutdown does not become part of its run.
  public void seal() {
    isSealed = true;
  }

  private void compact() {
    while (isFull()) {
      evictSegmentAbove(1);
    }
  }

  private void evictSegmentAbove(double maxFill) {
    foldLock.lock();
    try {
      if (fillRatio() > maxFill) { // another thread may have compacted already
        // Holding foldLock excludes other evictions.
        history.evictBefore(afterFirstSegment(), this::read);
        synchronized (appendLock) {
          store.evictSegment();
        }
      }
    } finally {
      foldLock.unlock();
    }
  }

  private double fillRatio() {
    synchronized (appendLock) {
      return store.fillRatio();
    }
  }

  /// Whether the journal is over capacity. If it is not, this method also clears
  /// [#isCompactionPending], so that compaction can be scheduled again.
  private boolean isFull() {
    synchronized (appendLock) {
      isCompactionPending = store.fillRatio() > 1;
      return isCompactionPending;
    }
  }

  private long afterFirstSegment() {
    synchronized (appendLock) {
      return store.afterFirstSegment();
    }
  }

  /// Returns the position that the next entry will have.
  public long end() {
    synchronized (appendLock) {
      return store.end();
    }
  }

  /// Returns the position of the oldest retained entry.
  public long begin() {
    synchronized (appendLock) {
      return store.begin();
    }
  }

  /// Returns up to `max` entries in order, starting at `position` or [#begin], whichever is later.
  public List<JournalEntry> read(long position, int max) {
    require(max >= 0, "the entry count must not be negative");
    synchronized (appendLock) {
      return store.read(position, max);
    }
  }

  /// Returns the snapshot just before `position`, which is clamped to the retained range. Snapshots
  /// are cached at intervals, so revisiting a position usually replays at most 1,024 entries.
  public ClusterSnapshot snapshotAt(long position) {
    return snapshotAt(position, ClusterSnapshot.EMPTY);
  }

  /// Like [#snapshotAt(long)], but continues from `near`, a snapshot of this journal, if that saves
  /// work.
  public ClusterSnapshot snapshotAt(long position, ClusterSnapshot near) {
    long target = Math.min(position, end());
    var reached = near.position() <= target ? near : ClusterSnapshot.EMPTY;
    do {
      // Unlock after each segment, so that a long fold does not starve short ones.
      foldLock.lock();
      try {
        reached = history.towards(Math.max(target, begin()), reached, this::read);
      } finally {
        foldLock.unlock();
      }
    } while (reached.position() < target);
    return reached;
  }

  /// Returns the current snapshot. Entries that were applied earlier are not replayed.
  public ClusterSnapshot latest() {
    return snapshotAt(end());
  }

  /// Whether the journal's cluster was forked from another cluster. The result is false once the
  /// journal's first entries have been evicted.
  public boolean isFork() {
    return read(0, FORK_ENTRIES).stream()
        .anyMatch(entry -> entry.event() instanceof JournalEvent.Forked);
  }
}
