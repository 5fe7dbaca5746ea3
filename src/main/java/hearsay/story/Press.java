package hearsay.story;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one press of *Next* does and shows in a scene.
///
/// @param text the scene's title, the words or a step's caption, as written; it may be empty
/// @param taken how many of the scene's steps have been played after this press
/// @param said how many presses of words have followed the last of those steps
/// @param note the presenter's notes, one on each line; empty if there are none
/// @param show the stage and its labels, or null if the story leaves them to the user
/// @param isConcealed whether a question is open or follows before the next step, so that totals
///   and predictions would answer it
/// @param question the question whose choices are shown, if any
/// @param lectureTitle empty except at the first press of a lecture that has a title
public record Press(
    Kind kind,
    String text,
    int taken,
    int said,
    String note,
    Cue.@Nullable Show show,
    boolean isConcealed,
    Cue.Board board,
    @Nullable Question question,
    String lectureTitle) {
  public enum Kind {
    /// Enters the scene.
    SCENE,
    /// Plays a step and those that are concurrent with it, or all the steps of a caption. Like
    /// words, it first plays any `pause` and `play` before it. A `play` is a press of its own at a
    /// scene's end, and before the press that marks an answer.
    STEP,
    SAY,
    ASK
  }

  /// A question with choices. They are shown from its own press up to the next of kind [Kind#SAY],
  /// which marks the right ones.
  public record Question(String text, List<Cue.Choice> choices, boolean isRevealed) {
    public Question {
      choices = List.copyOf(choices);
    }
  }

  /// Returns the presses of a scene. The first one enters it.
  public static List<Press> of(String title, List<Story.Entry> steps, List<Cue> cues) {
    return new PressBuilder(title, steps).build(cues);
  }

  /// Returns the index of the press that leads to a place, or over it. Past the end, it is the
  /// last.
  public static int indexAt(List<Press> presses, int taken, int said) {
    long earlier =
        presses.stream()
            .takeWhile(it -> it.taken < taken || (it.taken == taken && it.said < said))
            .count();
    return (int) Math.min(earlier, presses.size() - 1);
  }

  /// Whether this is a `say:` or an `ask:`.
  public boolean hasWords() {
    return said > 0;
  }

  /// Whether this press has no words, and is only there to mark the right choice.
  public boolean onlyMarks() {
    return text.isEmpty() && question != null && question.isRevealed();
  }

  public Press withoutBoard() {
    return new Press(
        kind, text, taken, said, note, show, isConcealed, Cue.Board.NONE, question, lectureTitle);
  }

  /// What the class reads. The lecture's title takes the place of its first scene's.
  public String shownText() {
    return lectureTitle.isEmpty() ? text : lectureTitle;
  }
}
