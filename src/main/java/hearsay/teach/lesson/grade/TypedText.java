package hearsay.teach.lesson.grade;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Normalises text to remove differences caused by keyboards, editors and file systems.
final class TypedText {
  /// Matches the characters to normalise. Superscripts and fractions are excluded, because
  /// normalisation would turn them into ordinary digits.
  private static final Pattern NORMALISED = Pattern.compile("\\P{No}+");

  private static final Pattern FIELD =
      Pattern.compile("[^:=：]{1,50}+[:=：][*\\h\"'“„]*+(.{1,500}?)[*\\h\"'”“]*+");

  private static final Pattern SPACES = Pattern.compile("\\s+");

  private TypedText() {}

  /// Replaces full-width forms and typographic spaces, dashes and apostrophes by plain ones.
  static String plain(String text) {
    if (text.chars().allMatch(c -> c < 128)) {
      return text.strip(); // a class's progress files have a million such lines
    }
    return NORMALISED
        .matcher(text)
        .replaceAll(run ->
            Matcher.quoteReplacement(Normalizer.normalize(run.group(), Normalizer.Form.NFKC)))
        .replaceAll("\\p{Cf}", "")
        .replaceAll("[\\p{Pd}−]", "-")
        .replaceAll("[‘’]", "'")
        .strip();
  }

  /// Undoes [#plain] or [#spaced] for the value of a `Key: value` line in `text`.
  static String asWritten(String value, String text) {
    return text.lines()
        .map(FIELD::matcher)
        .filter(Matcher::matches)
        .map(line -> line.group(1))
        .filter(written -> !value.isEmpty() && spaced(written).equals(spaced(value)))
        .findFirst()
        .orElse(value);
  }

  /// Applies [#plain] and collapses whitespace.
  static String spaced(String text) {
    return SPACES.matcher(plain(text)).replaceAll(" ");
  }

  /// Applies [#spaced] and lower-cases the text. Turkish `ı` and `İ` become `i`.
  static String fold(String text) {
    return spaced(text).toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT).replace("i\u0307", "i");
  }

  /// Applies [#fold] and strips enclosing quotes, brackets, asterisks and final punctuation.
  static String bare(String text) {
    return fold(text).replaceAll("^[ \"'“”„‚«»`*(\\[{]+|[ \"'“”«»`*)\\]}.,;!。]+$", "");
  }
}
