package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A story that cannot be read, written or played. The message is written for the user.
public class StoryException extends Exception {
  private static final long serialVersionUID = 1L;

  private static final Texts TEXTS = Texts.of(StoryException.class);

  private final ErrorKind kind;
  private final int position;
  private int line;

  /// Writes the message for a spelling of the step; null unless a step has yet to be located.
  private final transient @Nullable UnaryOperator<String> wording;

  /// The errors of several lines; empty if this is a single one.
  private transient List<StoryException> parts = List.of();

  protected StoryException(String message) {
    this(ErrorKind.OTHER, message);
  }

  StoryException(ErrorKind kind, String message) {
    this(kind, message, 0, null);
  }

  private StoryException(
      ErrorKind kind, String message, int position, @Nullable UnaryOperator<String> wording) {
    super(message);
    this.kind = kind;
    this.position = position;
    this.wording = wording;
  }

  static StoryException of(String key, Object... arguments) {
    return of(ErrorKind.OTHER, key, arguments);
  }

  static StoryException of(ErrorKind kind, String key, Object... arguments) {
    return new StoryException(kind, TEXTS.get(key, arguments));
  }

  /// Makes one error of several. Its message has a line for each.
  static StoryException join(List<StoryException> errors) {
    if (errors.size() == 1) {
      return errors.getFirst();
    }
    var joined =
        new StoryException(
            errors.stream().map(StoryException::getMessage).collect(Collectors.joining("\n")));
    joined.line = errors.getFirst().line;
    joined.parts = List.copyOf(errors);
    return joined;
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
    return new StoryException(ErrorKind.OTHER, wording.apply(step), position, wording);
  }

  /// Returns an error from [#atStep] with another kind.
  StoryException as(ErrorKind other) {
    return new StoryException(other, String.valueOf(getMessage()), position, wording);
  }

  /// Returns this error with the number of its line, the step as it was typed, and the story's
  /// names.
  StoryException at(Story.Place place, ProcessNames names) {
    var write = wording;
    var message =
        write == null
            ? String.valueOf(getMessage())
            : names.inNotation(
                names.draft(
                    () -> write.apply(ShortNotation.asTyped(place.command(), place.context()))));
    return new StoryException(kind, message).orAtLine(place.line());
  }

  /// Returns this error with the number of a line, unless it has one or `number` is 0.
  StoryException orAtLine(int number) {
    if (line > 0 || number == 0) {
      return this;
    }
    var message = TEXTS.get("story.line", Integer.toString(number), String.valueOf(getMessage()));
    var located = new StoryException(kind, message);
    located.line = number;
    return located;
  }

  StoryException withHint(String key, Object... arguments) {
    var hinted = new StoryException(kind, getMessage() + "; " + TEXTS.get(key, arguments));
    hinted.line = line;
    return hinted;
  }

  /// Returns the error of each wrong line, in their order.
  public List<StoryException> each() {
    return parts.isEmpty() ? List.of(this) : parts;
  }

  /// Returns the first error with the numbers of the other wrong lines, for where there is no room
  /// for them all.
  public StoryException summary() {
    var others = each().stream().skip(1).filter(it -> it.line > 0).map(it -> "" + it.line).toList();
    return others.isEmpty()
        ? each().getFirst()
        : of(
            "story.more",
            String.valueOf(parts.getFirst().getMessage()),
            others.size(),
            String.join(", ", others));
  }

  ErrorKind kind() {
    return kind;
  }

  /// The first line that the message names, counted from 1, or 0 if it names none.
  public int line() {
    return line;
  }

  /// Returns the position of the step whose line has yet to be named, or 0.
  int position() {
    return position;
  }

  /// Whether a step is only a name, which is what a shell leaves of an unquoted `n1>n2`.
  public boolean isIncompleteStep() {
    return kind == ErrorKind.INCOMPLETE_STEP;
  }
}
