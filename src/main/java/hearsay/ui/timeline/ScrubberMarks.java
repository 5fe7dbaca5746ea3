package hearsay.ui.timeline;

import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/// The scrubber's event markers, collected incrementally from the journal. Markers that are close
/// in time are merged, so that a burst of updates creates only a few markers.
final class ScrubberMarks implements JournalCursor.Reader {
  enum Kind {
    OPERATION,
    CUT,
    HEAL,
    CRASH,
    RESTART,
    CLOCK
  }

  record Mark(Kind kind, long wallMillis, long position) {}

  /// A period during which the cluster was paused or links were cut. `toMillis` is [Long#MAX_VALUE]
  /// while the period is ongoing.
  record Band(boolean isPause, long fromMillis, long toMillis) {}

  /// The interval within which consecutive markers of the same kind are merged.
  private static final long MERGED_MILLIS = 60;

  /// Limits the work per frame, so that a long recording does not freeze the window.
  private static final int MAX_ENTRIES_PER_READ = 10_000;

  /// The maximum number of event markers to keep. The oldest markers are dropped first.
  private static final int MAX_MARKS = 20_000;

  private final ArrayDeque<Mark> marks = new ArrayDeque<>();
  private final ArrayDeque<Band> bands = new ArrayDeque<>();
  private final Set<Link> severed = new HashSet<>();
  private final Set<String> down = new HashSet<>();
  private final JournalCursor cursor = new JournalCursor(MAX_ENTRIES_PER_READ, this);
  private long cutSince;
  private long pausedSince;
  private boolean isPaused;

  Collection<Mark> marks() {
    return Collections.unmodifiableCollection(marks);
  }

  Collection<Band> bands() {
    return Collections.unmodifiableCollection(bands);
  }

  /// Reads new journal entries and returns whether the markers changed.
  boolean read(Journal journal) {
    var before = marks.size() + bands.size();
    var isRead = cursor.advance(journal);
    return dropBefore(journal.begin()) || (isRead && marks.size() + bands.size() != before);
  }

  @Override
  public void begin(ClusterSnapshot base, long wallMillis) {
    marks.clear();
    bands.clear();
    severed.clear();
    severed.addAll(base.cutLinks());
    down.clear();
    base.down().forEach(node -> down.add(node.name()));
    cutSince = wallMillis;
    pausedSince = wallMillis;
    isPaused = base.isPaused();
    updateOpenBands();
  }

  private boolean dropBefore(long begin) {
    var before = marks.size();
    while (!marks.isEmpty() && marks.getFirst().position() < begin) {
      marks.removeFirst();
    }
    return marks.size() != before;
  }

  @Override
  public void accept(JournalEntry entry) {
    var wasCut = !severed.isEmpty();
    switch (entry.event()) {
      case JournalEvent.OperationsApplied _ -> mark(Kind.OPERATION, entry);
      case JournalEvent.ClockChanged _ -> mark(Kind.CLOCK, entry);
      case JournalEvent.NodeCrashed(var node) -> {
        down.add(node);
        mark(Kind.CRASH, entry);
      }
      case JournalEvent.NodeFailed(var node, _) -> {
        down.add(node);
        mark(Kind.CRASH, entry);
      }
      case JournalEvent.NodeStarted started when down.remove(started.node()) ->
          mark(Kind.RESTART, entry);
      case JournalEvent.LinkFaultsChanged changed -> {
        if (changed.faults().isSevered()) {
          severed.add(changed.link());
          mark(Kind.CUT, entry);
        } else if (severed.remove(changed.link())) {
          mark(Kind.HEAL, entry);
        }
      }
      case JournalEvent.TopologyChanged changed -> severed.retainAll(changed.links());
      case JournalEvent.NodeRemoved(var node) ->
          severed.removeIf(link -> link.from().equals(node) || link.to().equals(node));
      case JournalEvent.Paused _ -> {
        pausedSince = isPaused ? pausedSince : entry.wallMillis();
        isPaused = true;
        updateOpenBands();
      }
      case JournalEvent.Resumed _ when isPaused -> {
        close(true, entry.wallMillis());
        isPaused = false;
      }
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
    updateCutBand(wasCut, entry.wallMillis());
  }

  private void mark(Kind kind, JournalEntry entry) {
    var last = marks.peekLast();
    var isSame =
        last != null
            && last.kind() == kind
            && entry.wallMillis() - last.wallMillis() < MERGED_MILLIS;
    if (!isSame) {
      if (marks.size() == MAX_MARKS) {
        marks.removeFirst();
      }
      marks.add(new Mark(kind, entry.wallMillis(), entry.position()));
    }
  }

  private void updateCutBand(boolean wasCut, long wallMillis) {
    if (wasCut && severed.isEmpty()) {
      close(false, wallMillis);
    } else if (!wasCut && !severed.isEmpty()) {
      cutSince = wallMillis;
      updateOpenBands();
    }
  }

  private void updateOpenBands() {
    bands.removeIf(band -> band.toMillis() == Long.MAX_VALUE);
    if (!severed.isEmpty()) {
      bands.add(new Band(false, cutSince, Long.MAX_VALUE));
    }
    if (isPaused) {
      bands.add(new Band(true, pausedSince, Long.MAX_VALUE));
    }
  }

  private void close(boolean isPause, long wallMillis) {
    bands.removeIf(band -> band.toMillis() == Long.MAX_VALUE && band.isPause() == isPause);
    if (bands.size() == MAX_MARKS) {
      bands.removeFirst();
    }
    bands.addFirst(new Band(isPause, isPause ? pausedSince : cutSince, wallMillis));
  }
}
