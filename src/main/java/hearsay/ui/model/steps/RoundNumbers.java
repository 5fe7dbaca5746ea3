package hearsay.ui.model.steps;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.story.Story;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Numbers the rounds of gossip in the list of steps, as the message bar does when they are played.
final class RoundNumbers {
  private boolean isOn;
  private boolean isManual;
  private int round;

  /// Whether no automatic rounds can have come between, whose number is a matter of luck.
  private boolean isKnown;

  private RoundNumbers(ClusterSnapshot start) {
    isOn = start.rounds().isOn();
    isManual = start.waitsForUser();
    round = start.rounds().shownRound();
    isKnown = isManual;
  }

  /// Returns the numbers by index in the list, with 0 for one that cannot be foreseen.
  ///
  /// @param end the cluster after the steps that are `done`
  static Map<Integer, Integer> of(
      List<TakenStep> done, ClusterSnapshot end, List<Story.Entry> upcoming) {
    var numbers = new HashMap<Integer, Integer>();
    for (int index = 0; index < done.size(); index++) {
      if (done.get(index).round() > 0) {
        numbers.put(index, done.get(index).round());
      }
    }
    var ahead = new RoundNumbers(end);
    for (int index = 0; index < upcoming.size(); index++) {
      var command = upcoming.get(index).command();
      ahead.pass(command);
      if (command instanceof Step.Round && ahead.isOn) {
        numbers.put(done.size() + index, ahead.isKnown ? ahead.round : 0);
      }
    }
    return numbers;
  }

  private void pass(Command command) {
    switch (command) {
      case Step.Round _ -> round++;
      case Step.Operate _, Step.Update _, Step.Together _ -> countAfresh();
      case Step.SetManual it -> isManual = it.isOn();
      case Step.SetGossip(var mode) -> {
        if (!isOn) {
          countAfresh();
        }
        isOn = mode.hasRounds();
      }
      case Command _ -> {}
    }
    isKnown &= isManual;
  }

  private void countAfresh() {
    round = 0;
    isKnown = true;
  }
}
