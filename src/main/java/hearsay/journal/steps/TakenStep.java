package hearsay.journal.steps;

import hearsay.journal.event.Step;
import hearsay.journal.text.StepText;

/// A step in a journal.
///
/// @param begin the position of the moment before the step
/// @param end the position after its immediate effects. Gossip may follow.
/// @param note for a local event of an imported trace, its description. `step` is then an update
///   that only names the node. Otherwise empty.
/// @param name the name that a story gave to the step's event, or empty
/// @param round the number shown for the round of gossip that the step began, or 0 if it began none
public record TakenStep(Step step, long begin, long end, String note, String name, int round) {
  public TakenStep(Step step, long begin, long end) {
    this(step, begin, end, "", "", 0);
  }

  /// Returns one line.
  public String text() {
    return note.isEmpty() ? StepText.of(step) : note;
  }
}
