package hearsay.story;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A [Keyword], and all that follows its colon.
record WordsLine(Keyword keyword, String written) {
  private static final Pattern MARGINS = Pattern.compile("^\\h++|(?<!\\h)\\h++$");

  /// Group 1 is a bar that begins an explanation. Those of `\|`, `a || b` and `|R|` do not.
  private static final Pattern BARS =
      Pattern.compile(
          "\\\\[|｜]|[|｜]{2,}+|(?<![\\p{L}\\p{N}])[|｜](?!\\h)[^|｜]++(?<![\\h\\\\])[|｜]|([|｜])");

  private static final Pattern ADDRESS = Pattern.compile("\\h*+<?(?i:https?)://\\H++");
  private static final int MAX_ADDRESS_CHARS = 500;

  private static final int TAB_COLUMNS = 4;

  /// The longest [#text]. A web address cannot be reworded, so alone on a board it may be longer.
  int maxChars() {
    return keyword == Keyword.BOARD && ADDRESS.matcher(text()).matches()
        ? MAX_ADDRESS_CHARS
        : keyword.maxChars;
  }

  /// The words, without the spaces around them. A board keeps its indentation.
  String text() {
    return keyword == Keyword.BOARD ? boardLine() : trimmed(written);
  }

  /// Reads `right:` or `wrong:`.
  Cue.Choice choice() {
    var bars = separators();
    int end = bars.isEmpty() ? written.length() : bars.getFirst();
    var why = bars.isEmpty() ? "" : written.substring(end + 1);
    return new Cue.Choice(
        unescaped(written.substring(0, end)), keyword == Keyword.RIGHT, unescaped(why));
  }

  /// Returns the index of each bar that could begin an explanation. The first one does.
  List<Integer> separators() {
    return BARS.matcher(written)
        .results()
        .filter(it -> it.group(1) != null)
        .map(MatchResult::start)
        .toList();
  }

  private static String unescaped(String part) {
    return trimmed(part).replace("\\|", "|").replace("\\｜", "｜");
  }

  private static String trimmed(String part) {
    return MARGINS.matcher(part).replaceAll("");
  }

  /// Keeps the spaces after the first one, and turns tabs into spaces.
  private String boardLine() {
    var line = new StringBuilder();
    for (char sign : written.replaceAll("^\\h|(?<!\\h)\\h++$", "").toCharArray()) {
      line.append(sign == '\t' ? " ".repeat(TAB_COLUMNS - line.length() % TAB_COLUMNS) : sign);
    }
    return trimmed(line.toString()).isEmpty() ? "" : line.toString();
  }
}
