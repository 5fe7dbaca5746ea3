package hearsay.journal.trace;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.List;

/// A few clicks on a few nodes whose frames take next to no time, as in a counterexample. At the
/// speed at which it happened there is nothing to see: films and pages play it change by change.
public final class QuickRun {
  /// Nobody watches more one by one.
  public static final int MAX_CHANGES = 55;

  private static final long MAX_HOP_NANOS = 1_000_000;
  private static final int MAX_NODES = 5;
  private static final int MAX_OPERATIONS = 10;

  private QuickRun() {}

  /// The positions right after the first [#MAX_CHANGES] changes of what a node holds; none unless
  /// this is such a run.
  ///
  /// @param from the first position, @param to the one behind the last
  public static List<Long> changes(Journal journal, long from, long to) {
    var last = journal.snapshotAt(to);
    if (last.hopNanos() > MAX_HOP_NANOS
        || last.nodes().size() > MAX_NODES
        || last.hasMetForeign()) {
      return List.of();
    }
    var all =
        JournalPages.forward(journal, from, to)
            .filter(entry -> StepSize.STATE.isAt(entry.event()) || isPacing(entry))
            .toList();
    var operations = all.stream().filter(entry -> StepSize.OPERATION.isAt(entry.event())).count();
    return operations > MAX_OPERATIONS || all.stream().anyMatch(QuickRun::isPacing)
        ? List.of()
        : all.stream().limit(MAX_CHANGES).map(entry -> entry.position() + 1).toList();
  }

  /// Who changes the pace has chosen how it is to be seen.
  private static boolean isPacing(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.PaceChanged;
  }
}
