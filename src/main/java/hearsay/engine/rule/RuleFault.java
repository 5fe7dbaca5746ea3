package hearsay.engine.rule;

import hearsay.base.text.Detail;
import java.util.Locale;
import java.util.OptionalInt;

/// A failure of a user's rule, or of the program that runs it. It is an expected result, so it has
/// a short message for people and no stack trace.
@SuppressWarnings("serial") // never serialised
public final class RuleFault extends RuntimeException {
  public enum Kind {
    /// No suitable Python was found.
    NO_PYTHON,
    /// The file could not be read, or the command could not be started.
    UNREADABLE,
    SYNTAX,
    /// `TYPE` or one of the four functions is missing or unusable.
    MISSING,
    EXCEPTION,
    /// A function returned something that is not a state, or not a value of the rule's type.
    RETURN_TYPE,
    /// The same call gave two different results.
    UNREPEATABLE,
    TIMEOUT,
    /// A state, or all the states together, passed a limit.
    TOO_LARGE,
    EXIT,
    /// The program did not follow the rule protocol.
    PROTOCOL,
    /// A message held a state that the program had never returned.
    UNKNOWN_STATE,
    /// The program was closed, or the caller was interrupted. The rule is not at fault.
    STOPPED;

    /// Returns the name in JSON and CSV, such as `return-type`, which is never translated.
    public String keyword() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private final Kind kind;
  private final Detail detail;
  private final int line;

  /// Creates a fault.
  ///
  /// @param detail the whole message, including the file and line
  /// @param line the line in the rule's file, or 0 if it is unknown
  public RuleFault(Kind kind, Detail detail, int line) {
    super(null, null, false, false);
    this.kind = kind;
    this.detail = detail;
    this.line = line;
  }

  public Kind kind() {
    return kind;
  }

  public Detail detail() {
    return detail;
  }

  public OptionalInt line() {
    return line > 0 ? OptionalInt.of(line) : OptionalInt.empty();
  }

  /// Returns the message in English.
  @Override
  public String getMessage() {
    return detail.toString();
  }

  @Override
  public String getLocalizedMessage() {
    return detail.text();
  }
}
