package hearsay.journal.description;

import hearsay.base.text.Printable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes the text that a rule file prints safe to display. It may have any length and characters.
public final class PrintedText {
  private static final Pattern SPACE = Pattern.compile("[\\s\\v]+");

  // The limits of a text that is spoken, or written beside an event.
  private static final int MAX_CHARACTERS = 200;
  private static final int MAX_LINES = 12;

  private PrintedText() {}

  /// Returns the text on one line.
  public static String line(String text) {
    return Printable.line(SPACE.matcher(text).replaceAll(" ").strip());
  }

  /// Like [#line(String)], but ends in an ellipsis if it has more than `most` characters.
  public static String line(String text, int most) {
    return shortened(line(text), most);
  }

  /// Returns the whole text with its line breaks.
  public static String lines(String text) {
    return text.lines()
        .map(line -> Printable.line(line.replace("\t", "    ")))
        .collect(Collectors.joining("\n"));
  }

  static String excerpt(String text) {
    return line(text, MAX_CHARACTERS);
  }

  /// Returns the lines as they were printed. An ellipsis stands for what exceeds the limits.
  static List<String> firstLines(String text) {
    var all = lines(text).lines().map(line -> shortened(line, MAX_CHARACTERS)).toList();
    return all.size() <= MAX_LINES
        ? all
        : Stream.concat(all.stream().limit(MAX_LINES - 1), Stream.of("…")).toList();
  }

  private static String shortened(String line, int most) {
    return line.codePointCount(0, line.length()) <= most
        ? line
        : line.substring(0, line.offsetByCodePoints(0, most - 1)) + "…";
  }
}
