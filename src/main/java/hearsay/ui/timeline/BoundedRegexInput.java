package hearsay.ui.timeline;

import java.util.regex.Pattern;

/// A character sequence that limits how many times its characters can be read, so that a
/// backtracking regular expression cannot freeze the window.
final class BoundedRegexInput implements CharSequence {
  /// The limit on character reads per search. Ordinary patterns read each character once or twice.
  private static final int MAX_READS = 10_000;

  private static final class LimitExceeded extends RuntimeException {
    private static final long serialVersionUID = 1;

    private LimitExceeded() {
      super("the pattern backtracks too much", null, false, false);
    }
  }

  private final String text;
  private int reads;

  private BoundedRegexInput(String text) {
    this.text = text;
  }

  /// Whether the pattern occurs in the text. Returns false if the search exceeds the read limit.
  static boolean find(String text, Pattern pattern) {
    try {
      return pattern.matcher(new BoundedRegexInput(text)).find();
    } catch (LimitExceeded | StackOverflowError e) { // matching is recursive
      return false;
    }
  }

  @Override
  public char charAt(int index) {
    if (++reads > MAX_READS) {
      throw new LimitExceeded();
    }
    return text.charAt(index);
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.subSequence(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}
