package hearsay.journal.series;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.ArrayList;
import java.util.List;

/// A detector for small runs that are too fast to watch, such as counterexamples. Exported
/// animations play these runs one change at a time.
public final class QuickRun {
  /// The maximum number of state or link changes that an exported animation plays one at a time.
  public static final int MAX_CHANGES = 55;

  private static final long MAX_HOP_NANOS = 1_000_000;
  private static final int MAX_NODES = 5;
  private static final int MAX_OPERATIONS = 10;

  /// Identical link changes within this interval count as one change.
  private static final long CUT_MILLIS = 100;

  private QuickRun() {}

  /// Returns the journal position after each state or link change, up to [#MAX_CHANGES] changes.
  /// The list is empty unless the run has few nodes, few operations and almost no message delay.
  public static List<Long> changes(Journal journal, long from, long to) {
    var last = journal.snapshotAt(to);
    if (last.nodes().size() > MAX_NODES || last.hasSeenExternal() || last.isTraced()) {
      return List.of();
    }
    var changes = new ArrayList<JournalEntry>();
    var hopNanos = journal.snapshotAt(from).hopNanos();
    var operations = 0;
    for (var entries = JournalPages.forward(journal, from, to).iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      var event = entry.event();
      if (event instanceof JournalEvent.PaceChanged pace) {
        hopNanos = pace.hopNanos();
      } else if (StepSize.STATE.stopsAt(event) || event instanceof JournalEvent.LinkFaultsChanged) {
        if (event instanceof JournalEvent.OperationsApplied && ++operations > MAX_OPERATIONS) {
          return List.of();
        }
        if (operations > 0 && hopNanos > MAX_HOP_NANOS) {
          return List.of();
        }
        if (!changes.isEmpty() && areOneCut(changes.getLast(), entry)) {
          changes.removeLast();
        }
        changes.add(entry);
      }
    }
    return operations == 0
        ? List.of()
        : changes.stream().limit(MAX_CHANGES).map(entry -> entry.position() + 1).toList();
  }

  private static boolean areOneCut(JournalEntry one, JournalEntry next) {
    return one.event() instanceof JournalEvent.LinkFaultsChanged first
        && next.event() instanceof JournalEvent.LinkFaultsChanged second
        && first.faults().equals(second.faults())
        && next.wallMillis() - one.wallMillis() < CUT_MILLIS;
  }
}
