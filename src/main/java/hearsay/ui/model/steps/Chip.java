package hearsay.ui.model.steps;

/// One entry in the list of steps: a step, or the mark for a press of words.
///
/// @param step the index in [StepList#steps]; -1 for words
/// @param press the index in [Run#presses] to which a click leads; -1 if it leads to the step in
///   the journal
/// @param isTaken whether it lies before the moment shown
public record Chip(Kind kind, int step, int press, boolean isTaken) {
  public enum Kind {
    STEP,
    /// A step that the user has added to a story.
    IMPROVISED,
    SAY,
    /// See [hearsay.story.Press#onlyMarks].
    ANSWER,
    ASK
  }

  public boolean isWords() {
    return step < 0;
  }
}
