package hearsay.ui.graph.model;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.OptionalLong;

/// A backward search of the journal for a node's latest update.
public final class LastOperation {

  private LastOperation() {}

  /// The journal position of the node's last update before `end`; empty if there is no update.
  public static OptionalLong of(Journal journal, String node, long end) {
    return JournalPages.backward(journal, end)
        .filter(entry ->
            entry.event() instanceof JournalEvent.OperationsApplied applied
                && applied.createsUpdate()
                && applied.node().equals(node))
        .mapToLong(JournalEntry::position)
        .findFirst();
  }
}
