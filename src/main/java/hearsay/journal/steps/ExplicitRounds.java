package hearsay.journal.steps;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import java.util.ArrayList;
import java.util.List;

/// Turns automatic gossip rounds into steps where the user acted before the gossip was over. A copy
/// of the run then takes each step after the same round.
public final class ExplicitRounds {
  private ExplicitRounds() {}

  /// Returns consecutive steps of a journal, with those rounds between them.
  public static List<TakenStep> among(List<TakenStep> steps, Journal journal) {
    if (journal.latest().rounds().round() == 0) {
      return steps;
    }
    var all = new ArrayList<TakenStep>();
    var before = ClusterSnapshot.EMPTY;
    for (var step : steps) {
      before = journal.snapshotAt(step.begin(), before);
      if (!all.isEmpty() && before.rounds().isOn() && !Settling.isSettled(before)) {
        JournalPages.forward(journal, all.getLast().end(), step.begin())
            .filter(entry -> entry.event() instanceof JournalEvent.GossipRoundBegan)
            .map(entry ->
                new TakenStep(new Step.Round(null), entry.position(), entry.position() + 1))
            .forEach(all::add);
        if (step.step().interruptsRound()
            && !before.rounds().isOpen()
            && journal.snapshotAt(all.getLast().end()).rounds().isOpen()) {
          // The cut came between two rounds. This step changes nothing, but lets the first end.
          all.add(new TakenStep(new Step.SetManual(false), step.begin(), step.begin()));
        }
      }
      all.add(step);
    }
    return all;
  }
}
