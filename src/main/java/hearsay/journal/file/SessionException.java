package hearsay.journal.file;

import hearsay.base.text.Texts;

/// Thrown when a recording or trace is invalid. The message is meant for the user, and includes the
/// line number if it is known.
public final class SessionException extends Exception {
  private static final Texts TEXTS = Texts.of(SessionException.class);

  private static final long serialVersionUID = 1;

  public SessionException(String message) {
    super(message);
  }

  public static SessionException atLine(long line, String problem) {
    return new SessionException(TEXTS.get("line", Long.toString(line), problem));
  }
}
