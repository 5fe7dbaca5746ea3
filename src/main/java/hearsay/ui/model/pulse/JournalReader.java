package hearsay.ui.model.pulse;

import hearsay.base.concurrent.Scheduler;
import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// An incremental, rate-limited reader of the running cluster's journal. Application thread only.
public final class JournalReader {
  /// The maximum number of journal entries read per frame. A burst of entries therefore delays the
  /// display instead of freezing the window.
  private static final int MAX_ENTRIES_PER_PULSE = 20_000;

  private final EntryCollector collector = new EntryCollector();
  private final JournalCursor cursor = new JournalCursor(MAX_ENTRIES_PER_PULSE, collector);
  private final ReadingRate rate = new ReadingRate();
  private final Scheduler scheduler;
  private ClusterSnapshot lastRead = ClusterSnapshot.EMPTY;

  /// The next snapshot of a large cluster, computed in the background; null until requested.
  private @Nullable CompletableFuture<ClusterSnapshot> nextSnapshot;

  /// The journal entries added since the previous read, and the snapshot that results from them.
  ///
  /// @param isJump whether compaction discarded some entries before they could be read
  public record Reading(ClusterSnapshot snapshot, List<JournalEntry> fresh, boolean isJump) {}

  private static final class EntryCollector implements JournalCursor.Reader {
    private List<JournalEntry> fresh = new ArrayList<>();
    private boolean isJump;

    @Override
    public void begin(ClusterSnapshot base, long wallMillis) {
      isJump = base.position() > 0;
    }

    @Override
    public void accept(JournalEntry entry) {
      fresh.add(entry);
    }

    Reading drain(ClusterSnapshot snapshot) {
      var reading = new Reading(snapshot, fresh, isJump);
      fresh = new ArrayList<>();
      isJump = false;
      return reading;
    }
  }

  public JournalReader(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /// Reads new journal entries if the rate limit allows. If `journal` differs from the instance
  /// last read, reading restarts from the beginning.
  public Reading read(Journal journal) {
    if (!rate.isDue(scheduler.nanoTime())) {
      return collector.drain(lastRead);
    }
    if (!rate.isThrottled()) {
      advance(journal, Long.MAX_VALUE);
    } else if (nextSnapshot == null) {
      // Fold in the background, so that the animation continues.
      nextSnapshot = CompletableFuture.supplyAsync(journal::latest, scheduler);
    } else if (nextSnapshot.isDone()) {
      advance(journal, nextSnapshot.join().position());
    }
    return collector.drain(lastRead);
  }

  private void advance(Journal journal, long end) {
    nextSnapshot = null;
    cursor.advance(journal, end);
    lastRead = journal.snapshotAt(cursor.position());
    if (collector.fresh.size() < MAX_ENTRIES_PER_PULSE) {
      rate.onRead(lastRead.nodes().size());
    }
  }

  /// Passes over the entries that a journal has so far, because they repeat an earlier run.
  public void skip(Journal journal) {
    long end = journal.end();
    while (cursor.advance(journal, end)) {
      collector.fresh.clear();
    }
    collector.isJump = true;
    nextSnapshot = null;
    lastRead = journal.snapshotAt(cursor.position());
  }

  /// Returns up to `max` unread entries without consuming them.
  public List<JournalEntry> unread(Journal journal, int max) {
    return journal.read(cursor.position(), max);
  }

  /// Lets the next read bypass the rate limit.
  public void makeDue() {
    rate.makeDue();
  }
}
