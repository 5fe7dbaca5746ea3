package hearsay.teach.lesson.record;

import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.steps.ExplicitRounds;
import hearsay.journal.steps.StepLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A lesson command that repeats what the user did.
///
/// @param begin the journal position of the moment before the action
record RecordedAction(long begin, Command command) {
  /// Returns the steps and pauses of a run, after the settings that a lesson's setup cannot hold.
  static List<RecordedAction> of(Journal journal) {
    var actions = new ArrayList<RecordedAction>();
    for (var taken : ExplicitRounds.among(StepLog.of(journal), journal)) {
      for (var command : new StepCommands(journal.snapshotAt(taken.begin())).of(taken.step())) {
        actions.add(new RecordedAction(taken.begin(), command));
      }
    }
    for (var entry : journal.read(journal.begin(), Integer.MAX_VALUE)) {
      if (entry.event() instanceof JournalEvent.Paused) {
        actions.add(new RecordedAction(entry.position(), new Step.Pause()));
      } else if (entry.event() instanceof JournalEvent.Resumed) {
        actions.add(new RecordedAction(entry.position(), new Step.Play()));
      }
    }
    actions.sort(Comparator.comparingLong(RecordedAction::begin));
    if (!actions.isEmpty()) {
      var start = journal.snapshotAt(actions.getFirst().begin());
      if (start.waitsForUser()) {
        actions.addFirst(new RecordedAction(start.position(), new Step.SetManual(true)));
      }
      if (!start.consistency().isEventual()) {
        var levels = new Step.SetConsistency(start.consistency());
        actions.addFirst(new RecordedAction(start.position(), levels));
      }
    }
    return actions;
  }
}
