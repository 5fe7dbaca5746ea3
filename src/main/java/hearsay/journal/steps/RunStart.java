package hearsay.journal.steps;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;

/// Where a run is first worth showing.
public final class RunStart {
  /// Nodes that start within this time of the first journal entry count as initial nodes.
  private static final long START_MILLIS = 1_000;

  /// A mesh of 100 nodes, the most that a story has, records about 10,000 entries while it starts.
  private static final int MAX_ENTRIES = 20_000;

  private RunStart() {}

  /// The journal position after the initial nodes are started and linked, but before any update.
  public static long position(Journal journal) {
    var first = journal.read(journal.begin(), MAX_ENTRIES);
    return first.stream()
        .takeWhile(entry -> entry.wallMillis() - first.getFirst().wallMillis() < START_MILLIS)
        .takeWhile(entry -> !isAction(entry.event()))
        .filter(entry -> isStartupEvent(entry.event()))
        .mapToLong(entry -> entry.position() + 1)
        .max()
        .orElse(journal.begin());
  }

  private static boolean isAction(JournalEvent event) {
    return event instanceof JournalEvent.Moved
        || event instanceof JournalEvent.Stepped
        || event instanceof JournalEvent.OperationClicked
        || event instanceof JournalEvent.NodeCrashed;
  }

  private static boolean isStartupEvent(JournalEvent event) {
    return event instanceof JournalEvent.NodeStarted
        || event instanceof JournalEvent.LinkEvent
        || event instanceof JournalEvent.ConsistencyChanged
        || event instanceof JournalEvent.DeliveryChanged
        || event instanceof JournalEvent.GossipChanged;
  }
}
