package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import java.util.stream.Stream;

/// A story that cannot be read, written or played. The message is written for the user.
public class StoryException extends Exception {
  private static final long serialVersionUID = 1L;

  static final String INCOMPLETE = "step.incomplete";

  private static final Texts TEXTS = Texts.of(StoryException.class);

  private final int position;
  private final boolean isIncompleteStep;

  protected StoryException(String message) {
    this(message, 0, false);
  }

  private StoryException(String message, int position, boolean isIncompleteStep) {
    super(message);
    this.position = position;
    this.isIncompleteStep = isIncompleteStep;
  }

  static StoryException of(String key, Object... arguments) {
    return new StoryException(TEXTS.get(key, arguments));
  }

  /// Creates the error for a step, whose position is counted from 1.
  public static StoryException atStep(String key, int position, String step, Object... details) {
    return atStep(TEXTS, key, position, step, details);
  }

  /// Like the other overload, with a text from another bundle.
  public static StoryException atStep(
      Texts texts, String key, int position, String step, Object... details) {
    var arguments =
        Stream.concat(Stream.of(position, Printable.shortened(step)), Stream.of(details));
    return new StoryException(
        texts.get(key, arguments.toArray()), position, key.equals(INCOMPLETE));
  }

  /// Returns this error with the number of its line, unless `line` is 0.
  StoryException inLine(int line) {
    return line == 0
        ? this
        : new StoryException(
            TEXTS.get("story.line", Integer.toString(line), String.valueOf(getMessage())),
            0,
            isIncompleteStep);
  }

  /// Returns the position of the step whose line has yet to be named, or 0.
  int position() {
    return position;
  }

  /// Whether a step is only a name, which is what a shell leaves of an unquoted `n1>n2`.
  public boolean isIncompleteStep() {
    return isIncompleteStep;
  }
}
