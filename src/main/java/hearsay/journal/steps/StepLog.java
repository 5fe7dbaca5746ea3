package hearsay.journal.steps;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The steps of one journal, read as it grows. Not thread-safe.
///
/// A live cluster journals each step. Steps are inferred only for a finished run that has
/// journalled none: a recording, or the part before a [JournalEvent.Continued]. So a step that is
/// in progress is never guessed.
public final class StepLog {
  private final Journal journal;
  private final List<TakenStep> steps = new ArrayList<>();
  private List<TakenStep> copy = List.of();
  private long position;
  private int forgotten;
  private boolean mayInfer = true;

  public StepLog(Journal journal) {
    this.journal = journal;
  }

  public static List<TakenStep> of(Journal journal) {
    return new StepLog(journal).steps();
  }

  /// Returns the steps whose beginning the journal still has, in the order in which they began. It
  /// reads only the entries since the last call.
  public List<TakenStep> steps() {
    long end = journal.end();
    var known = steps.isEmpty() ? null : steps.getLast();
    JournalPages.forward(journal, position, end).forEach(this::read);
    if (journal.isRecorded()) {
      inferBefore(end);
    }
    position = end;
    long begin = journal.begin();
    if (!steps.isEmpty() && (!steps.getLast().equals(known) || steps.getFirst().begin() < begin)) {
      int read = steps.size();
      steps.removeIf(it -> it.begin() < begin);
      forgotten += read - steps.size();
      // An update on a slow node can end after a later step.
      steps.sort(Comparator.comparingLong(TakenStep::begin));
      copy = List.copyOf(steps);
    }
    return copy;
  }

  /// Counts the steps that [#steps] has read and left out, because the journal has discarded them.
  public int forgotten() {
    return forgotten;
  }

  private void read(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.Stepped(var step, long begin)) {
      mayInfer = false;
      steps.add(new TakenStep(step, begin, entry.position() + 1, "", "", round(step, entry)));
    } else if (entry.event() instanceof JournalEvent.EventNamed(_, var name) && !steps.isEmpty()) {
      var last = steps.removeLast();
      steps.add(
          new TakenStep(last.step(), last.begin(), entry.position() + 1, "", name, last.round()));
    } else if (entry.event() instanceof JournalEvent.Continued) {
      inferBefore(entry.position());
    }
  }

  private int round(Step step, JournalEntry entry) {
    if (!(step instanceof Step.Round)) {
      return 0;
    }
    var rounds = journal.snapshotAt(entry.position() + 1).rounds();
    return rounds.isOn() ? rounds.shownRound() : 0;
  }

  private void inferBefore(long end) {
    if (mayInfer) {
      mayInfer = false;
      steps.addAll(InferredSteps.before(journal, end));
    }
  }
}
