package hearsay.teach.practice;

import java.util.List;
import java.util.Optional;

/// The result of a check. Its texts are in the language that was current then.
///
/// @param marks one for each box, followed by one for each pair once the boxes are right
/// @param box the index of the mark that needs the student next, or -1 if all are right
/// @param slip the wrong rule that explains the boxes best, if only one does
public record Marking(
    List<Mark> marks, int box, Optional<Slip> slip, String headline, String detail) {
  public enum Mark {
    /// The box is empty, or is wrong after the first mistake.
    OPEN,
    RIGHT,
    FIRST_MISTAKE,
    /// The box differs from the answer only because of the first mistake.
    FOLLOWS,
    UNREADABLE,
    /// The box repeats the first mistake, or is the first wrong one but depends on empty boxes.
    /// Also, the order of a pair is wrong.
    WRONG
  }

  public Marking {
    marks = List.copyOf(marks);
  }

  public boolean isSolved() {
    return box < 0;
  }

  public boolean hasMistake() {
    return marks.contains(Mark.FIRST_MISTAKE) || marks.contains(Mark.WRONG);
  }
}
