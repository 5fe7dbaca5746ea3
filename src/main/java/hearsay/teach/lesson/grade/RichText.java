package hearsay.teach.lesson.grade;

import java.util.Optional;
import java.util.regex.Pattern;

/// Recognises text with markup, whose answers would be misread as plain text.
final class RichText {
  private static final String TAG =
      "</?(?:!doctype|\\?xml|html|head|meta|body|div|span|pre|p|br)\\b[^<>]{0,500}>";
  private static final Pattern RTF = Pattern.compile("\\s*\\{\\\\rtf");
  private static final Pattern FIRST_TAG = Pattern.compile("(?i)\\s*" + TAG);
  private static final Pattern LAST_TAG = Pattern.compile("(?i)" + TAG + "$");

  private RichText() {}

  /// Returns the name of the text's format, unless it is plain. A few tags may be a student's
  /// words.
  static Optional<String> formatOf(String text) {
    if (RTF.matcher(text).lookingAt()) {
      return Optional.of("RTF");
    }
    var lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    long tagged = lines.stream().filter(LAST_TAG.asPredicate()).count();
    return FIRST_TAG.matcher(text).lookingAt() || 2 * tagged > lines.size()
        ? Optional.of("HTML")
        : Optional.empty();
  }
}
