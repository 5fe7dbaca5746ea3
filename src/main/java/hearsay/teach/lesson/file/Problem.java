package hearsay.teach.lesson.file;

import hearsay.base.text.Printable;
import java.util.Comparator;

/// An error or warning in a lesson file. A fatal problem prevents the lesson from running.
public record Problem(String file, Place place, String message, Kind kind) {
  public enum Kind {
    ERROR,
    /// The YAML is valid, but probably means something other than its author intended.
    MISREAD,
    WARNING
  }

  static final Comparator<Problem> ORDER =
      Comparator.comparingInt((Problem problem) -> problem.place().line())
          .thenComparingInt(problem -> problem.place().column());

  /// A position in a file. Lines and columns start at 1.
  public record Place(int line, int column) {
    static final Place START = new Place(1, 1);
  }

  public boolean isFatal() {
    return kind == Kind.ERROR;
  }

  /// Formats the problem as `file:line:column: message`, so that editors can jump to its location.
  @Override
  public String toString() {
    return Printable.line(file + ":" + place.line() + ":" + place.column() + ": " + message);
  }
}
