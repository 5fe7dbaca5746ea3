package hearsay.teach.lesson.play;

import hearsay.journal.analysis.ManualRun;
import hearsay.teach.lesson.expression.Snapshots;

/// Counts the moves of manual delivery since a task began. An undone move does not count.
final class MoveCounter {
  private long position = -1;
  private int total;
  private int before;

  void restart(Snapshots snapshots) {
    position = -1;
    before = total(snapshots);
  }

  int count(Snapshots snapshots) {
    return Math.max(0, total(snapshots) - before);
  }

  private int total(Snapshots snapshots) {
    var journal = snapshots.journal();
    var now = snapshots.now();
    if (journal != null && now.position() != position) {
      position = now.position();
      total = ManualRun.of(journal, now).map(run -> run.moves().size()).orElse(0);
    }
    return total;
  }
}
