package hearsay.journal.file;

import hearsay.base.text.Texts;

/// Thrown when a recording or trace is invalid. The message is meant for the user, and includes the
/// line number if it is known.
public final class RecordingException extends Exception {
  private static final Texts TEXTS = Texts.of(RecordingException.class);

  private static final long serialVersionUID = 1;

  public RecordingException(String message) {
    super(message);
  }

  public static RecordingException atLine(long line, String problem) {
    return new RecordingException(TEXTS.get("line", Long.toString(line), problem));
  }
}
