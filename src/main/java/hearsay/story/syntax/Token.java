package hearsay.story.syntax;

/// A word, number or symbol, with the one-based column of its first character.
public record Token(Kind kind, String text, int column) {
  public enum Kind {
    /// A letter followed by any number of letters, digits and underscores.
    WORD,
    /// Digits with an optional decimal point.
    NUMBER,
    SIGN,
    END
  }

  public boolean is(String expected) {
    return kind != Kind.END && text.equals(expected);
  }

  public String describe() {
    return kind == Kind.END ? "the end of the line" : "'" + text + "'";
  }
}
