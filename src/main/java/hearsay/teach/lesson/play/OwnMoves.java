package hearsay.teach.lesson.play;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.steps.StepLog;
import hearsay.teach.lesson.expression.Snapshots;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The student's own steps on a task. Taking one back continues the run in a new journal, which has
/// the same events up to the task's beginning but not the step.
final class OwnMoves {
  private long begin;

  /// The event before the task, by which a continuation is told from a run that has started over.
  private Optional<JournalEvent> eventBefore = Optional.empty();

  private @Nullable Journal journal;
  private @Nullable StepLog log;

  void restart(Snapshots snapshots) {
    follow(snapshots.journal());
    begin = snapshots.now().position();
    eventBefore = findEventBefore();
  }

  /// Returns the position at which the student's steps begin in `shown`.
  long begin(@Nullable Journal shown) {
    follow(shown);
    return begin;
  }

  /// Counts the moves in manual mode that began before the position `end`. Settings are free.
  int count(Snapshots snapshots, long end) {
    long first = begin(snapshots.journal());
    var manualSince = snapshots.now().environment().manualSince();
    if (log == null || manualSince == null) {
      return 0;
    }
    return log.steps().reversed().stream()
        .takeWhile(it -> it.begin() >= Math.max(first, manualSince))
        .filter(it -> it.begin() < end)
        .mapToInt(it -> it.step().moves())
        .sum();
  }

  private void follow(@Nullable Journal next) {
    if (next != null && !next.equals(journal)) {
      journal = next;
      log = new StepLog(next);
      if (begin > next.begin() && !findEventBefore().equals(eventBefore)) {
        begin = 0;
      }
    }
  }

  private Optional<JournalEvent> findEventBefore() {
    return Optional.ofNullable(journal).flatMap(it -> it.find(begin - 1)).map(JournalEntry::event);
  }
}
