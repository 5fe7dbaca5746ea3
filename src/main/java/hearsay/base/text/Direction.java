package hearsay.base.text;

import java.text.Bidi;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The direction of a user's text, and the invisible marks that preserve it inside other text. See
/// the Unicode Bidirectional Algorithm (UAX #9). Thread-safe.
public final class Direction {
  /// An invisible mark that counts as a Latin letter.
  public static final String LEFT_TO_RIGHT = "\u200e";

  /// An invisible mark that counts as a Hebrew letter.
  public static final String RIGHT_TO_LEFT = "\u200f";

  private static final String FIRST_STRONG_ISOLATE = "\u2068";
  private static final String END_OF_ISOLATE = "\u2069";

  /// IDs as the subject of a right-to-left sentence, as in "n1, n3 …".
  private static final Pattern LEADING_IDS =
      Pattern.compile("(?m)^(?=(?:[a-z]\\d++,?\\h++)++[\\u0590-\\u08ff])");

  private static final Pattern ONE_ISOLATE = Pattern.compile("\u2068([^\u2068\u2069]*+)\u2069");

  private static volatile boolean isolatesQuotes;

  private Direction() {}

  /// Whether a paragraph is read from the right. Its first letter decides, as with HTML's
  /// `dir=auto`, except that node IDs before a right-to-left word do not count.
  public static boolean isRightToLeft(String paragraph) {
    if (!hasRightToLeft(paragraph)) {
      return false;
    }
    var whole = ONE_ISOLATE.matcher(paragraph);
    var text = marked(whole.matches() ? whole.group(1) : paragraph);
    return !new Bidi(text, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT).baseIsLeftToRight();
  }

  /// Prepares a text for a browser, so that `dir=auto` agrees with [#isRightToLeft].
  public static String marked(String text) {
    return hasRightToLeft(text) ? LEADING_IDS.matcher(text).replaceAll(RIGHT_TO_LEFT) : text;
  }

  /// Prepares a text to be joined to others: it keeps its own direction, and does not affect their
  /// order. A text without right-to-left characters is returned as it is.
  public static String isolated(String text) {
    return hasRightToLeft(text)
        ? Stream.of(marked(text).split("\n", -1))
            .map(line -> line.isEmpty() ? line : FIRST_STRONG_ISOLATE + line + END_OF_ISOLATE)
            .collect(Collectors.joining("\n"))
        : text;
  }

  /// Puts a label such as "A: " before a text, at the side from which the text is read.
  public static String labelled(String label, String text) {
    return isRightToLeft(text) ? RIGHT_TO_LEFT + label + isolated(text) : label + text;
  }

  /// Sets whether [#quoted] isolates. A window needs that, but a terminal may print the marks.
  public static void setIsolatesQuotes(boolean isolates) {
    isolatesQuotes = isolates;
  }

  /// Whether text is being written for a window. Exports and stored text never are.
  static boolean isolatesQuotes() {
    return isolatesQuotes && !Language.isFixed();
  }

  /// Prepares a text that one of Hearsay's sentences quotes.
  static String quoted(String text) {
    return isolatesQuotes() ? isolated(text) : text;
  }

  /// Removes the marks that enclose [#isolated] text.
  public static String withoutIsolates(String text) {
    return text.replace(FIRST_STRONG_ISOLATE, "").replace(END_OF_ISOLATE, "");
  }

  /// Whether any part of a text is read from the right.
  public static boolean hasRightToLeft(String text) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length());
  }
}
