package hearsay.story.syntax;

/// A syntax error with a message for the lesson's author. Columns are counted from 1.
public final class SyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String what;
  private final int column;

  public SyntaxException(int column, String message) {
    super(message, null, false, false);
    this.what = message;
    this.column = column;
  }

  @Override
  public String getMessage() {
    return what;
  }

  public int column() {
    return column;
  }
}
