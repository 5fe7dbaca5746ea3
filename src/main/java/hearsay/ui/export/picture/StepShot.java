package hearsay.ui.export.picture;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.steps.StepList;
import java.util.ArrayList;
import java.util.List;

/// One step in the animation of a story. A story is recorded without pauses and with a short
/// message delay, so its own pace is too quick to follow.
///
/// @param number the step's place in the journal, counted from 1
/// @param settled the journal position at which the step's consequences are over, or held
/// @param next the position at which the next step begins, or the animation ends
/// @param isOver whether it has settled by then
/// @param recordedMillis the real time from the step's beginning to `settled`
/// @param playedMillis how long the animation takes for that
record StepShot(
    TakenStep step,
    int number,
    String label,
    long settled,
    long next,
    boolean isOver,
    long recordedMillis,
    long playedMillis) {
  /// The least time for which a message is seen on its link, unless the gossip would take too long.
  private static final double HOP_NANOS = 800e6;

  private static final double MAX_SLOWDOWN = 15;

  /// The time that all steps share for their gossip, and the least share of one.
  private static final long GOSSIP_MILLIS = 120_000;

  private static final long MIN_SHARE_MILLIS = 2_000;

  /// Returns the steps that begin, or whose consequences go on, within a range of the journal.
  static List<StepShot> within(Journal journal, long from, long to) {
    var steps = StepLog.of(journal).stream().filter(it -> it.begin() < to).toList();
    long count = Math.max(1, steps.stream().filter(it -> it.begin() >= from).count());
    long limit = Math.clamp(GOSSIP_MILLIS / count, MIN_SHARE_MILLIS, AnimationExport.MAX_MILLIS);
    var shots = new ArrayList<StepShot>();
    for (int i = 0; i < steps.size(); i++) {
      long next = i + 1 < steps.size() ? steps.get(i + 1).begin() : to;
      if (next > from) {
        shots.add(of(journal, steps.get(i), i + 1, next, limit));
      }
    }
    shots.removeIf(shot -> shot.settled <= from);
    return shots;
  }

  private static StepShot of(
      Journal journal, TakenStep step, int number, long next, long limitMillis) {
    var start = journal.snapshotAt(Math.min(step.end(), next));
    var end = settled(journal, start, next);
    long settled = end.position();
    long recorded =
        Math.max(
            1,
            journal.entry(Math.max(step.begin(), settled - 1)).wallMillis()
                - journal.entry(step.begin()).wallMillis());
    var slowdown = start.isManual() ? 0 : Math.clamp(HOP_NANOS / start.hopNanos(), 1, MAX_SLOWDOWN);
    long played = Math.clamp(Math.round(recorded * slowdown), 1, limitMillis);
    var label = StepList.label(step, start.names());
    return new StepShot(
        step, number, label, settled, next, step.end() <= next && isAtRest(end), recorded, played);
  }

  private static ClusterSnapshot settled(Journal journal, ClusterSnapshot start, long limit) {
    var now = start;
    var entries = JournalPages.forward(journal, start.position(), limit).iterator();
    while (entries.hasNext() && !isAtRest(now)) {
      now = ClusterFold.apply(now, entries.next());
    }
    return now;
  }

  private static boolean isAtRest(ClusterSnapshot now) {
    return now.isPaused() || Settling.isPlayedOut(now);
  }
}
