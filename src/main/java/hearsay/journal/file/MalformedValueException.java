package hearsay.journal.file;

import hearsay.base.text.Texts;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/// Thrown when a file contains an invalid value. The message is meant for the user, and starts with
/// the JSON path of the value if the path is known.
public final class MalformedValueException extends RuntimeException {
  private static final Texts TEXTS = Texts.of(MalformedValueException.class);

  private static final long serialVersionUID = 1;

  private static final int MAX_SHOWN = 120;

  private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cntrl}|\\p{Cs}");

  /// Matches the source location in a failed precondition's message, so that the location can be
  /// hidden from users.
  private static final Pattern SOURCE_LOCATION = Pattern.compile("Precondition broken at [^ ]+: ");

  MalformedValueException(String problem) {
    super(problem);
  }

  static MalformedValueException of(RuntimeException refusal) {
    if (!(refusal instanceof JacksonException e)) {
      return new MalformedValueException(firstLine(refusal.getMessage()));
    }
    var where =
        e.getPath().stream()
            .map(JacksonException.Reference::getPropertyName)
            .map(name -> name == null ? "[]" : excerpt(name))
            .collect(Collectors.joining("."));
    return new MalformedValueException(
        where.isEmpty() ? problem(e) : TEXTS.get("value", where, problem(e)));
  }

  private static String problem(JacksonException e) {
    for (var cause = e.getCause(); cause != null; cause = cause.getCause()) {
      if (!(cause instanceof JacksonException)) {
        return firstLine(cause.getMessage());
      }
    }
    return switch (e) {
      case StreamReadException _ -> TEXTS.get("value.no_json", firstLine(e.getOriginalMessage()));
      case UnrecognizedPropertyException _ -> TEXTS.get("value.extra");
      case InvalidTypeIdException kind ->
          TEXTS.get("value.unknown", excerpt(String.valueOf(kind.getTypeId())));
      case InvalidFormatException value when value.getTargetType().isEnum() ->
          TEXTS.get(
              "value.none_of",
              excerpt(String.valueOf(value.getValue())),
              String.join(", ", StoredNames.membersOf(value.getTargetType())));
      default -> TEXTS.get("value.wrong");
    };
  }

  private static String firstLine(@Nullable String message) {
    var first = message == null ? "" : message.lines().findFirst().orElse("");
    return first.isEmpty()
        ? TEXTS.get("value.impossible")
        : excerpt(SOURCE_LOCATION.matcher(first).replaceFirst(""));
  }

  /// Truncates untrusted text and replaces control characters, for use in an error message.
  public static String excerpt(String text) {
    var cut = text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…";
    return CONTROL_CHARACTERS.matcher(cut).replaceAll("?");
  }
}
