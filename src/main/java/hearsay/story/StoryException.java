package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A story that cannot be read, written or played. The message is written for the user.
public class StoryException extends Exception {
  private static final long serialVersionUID = 1L;

  static final String INCOMPLETE = "step.incomplete";

  private static final Texts TEXTS = Texts.of(StoryException.class);

  private final int position;
  private int line;
  private final boolean isIncompleteStep;

  /// Writes the message for a spelling of the step; null unless a step has yet to be located.
  private final transient @Nullable UnaryOperator<String> wording;

  protected StoryException(String message) {
    this(message, 0, false, null);
  }

  private StoryException(
      String message,
      int position,
      boolean isIncompleteStep,
      @Nullable UnaryOperator<String> wording) {
    super(message);
    this.position = position;
    this.isIncompleteStep = isIncompleteStep;
    this.wording = wording;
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
    UnaryOperator<String> wording =
        typed -> {
          var quoted = ProcessNames.verbatim(Printable.shortened(typed));
          return texts.get(
              key, Stream.concat(Stream.of(position, quoted), Stream.of(details)).toArray());
        };
    return new StoryException(wording.apply(step), position, key.equals(INCOMPLETE), wording);
  }

  /// Returns this error with the number of its line, the step as it was typed, and the story's
  /// names.
  StoryException at(Story.Place place, ProcessNames names) {
    var write = wording;
    var message =
        write == null
            ? String.valueOf(getMessage())
            : names.in(() -> write.apply(ShortNotation.asTyped(place.command(), place.context())));
    return new StoryException(message, 0, isIncompleteStep, null).orAtLine(place.line());
  }

  /// Returns this error with the number of a line, unless it has one or `number` is 0.
  StoryException orAtLine(int number) {
    if (line > 0 || number == 0) {
      return this;
    }
    var message = TEXTS.get("story.line", Integer.toString(number), String.valueOf(getMessage()));
    var located = new StoryException(message, 0, isIncompleteStep, null);
    located.line = number;
    return located;
  }

  /// The line that the message names, counted from 1, or 0 if it names none.
  public int line() {
    return line;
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
