package hearsay.story;

import hearsay.base.text.NearestWord;
import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import java.util.Optional;
import java.util.regex.Pattern;

/// Recognises the usual mistakes with a [Keyword] in a line that has already been refused.
final class LineSlips {
  /// The first word, its optional number and colon, as in `Scene 2:`.
  private static final Pattern START =
      Pattern.compile("([\\p{L}\\p{M}]{2,}+)(?![-+>=_])\\h*+\\d*+\\h*+(:(?!\\h*+(?i:restart)))?");

  private static final Pattern EMBEDDED = Pattern.compile("\\b(" + Keyword.ANY + ")\\h*+:");

  /// A sign that steps have and sentences lack.
  private static final Pattern STEP =
      Pattern.compile("(?i)[\\p{Sm}@]|:restart|^\\S+\\h?-\\h?\\S+$|\\bn\\d+-");

  /// The name of a side, whose colon is no slip.
  private static final Pattern SIDE_NAME =
      Pattern.compile("(?iU)(?<=\\bsplit\\h|\\|)\\h*+\\w++\\h*+:");

  private LineSlips() {}

  /// Returns the better error, without the number of its line.
  static Optional<StoryException> find(String line, boolean followsWords, ProcessNames names) {
    var typed = StoryParser.withoutComment(line);
    if (typed.length() > Story.MAX_CHARS) {
      return Optional.empty();
    }
    var text = SIDE_NAME.matcher(ShortNotation.plain(typed).strip()).replaceAll(" _ ");
    var start = START.matcher(text);
    var word = start.lookingAt() && names.node(start.group(1)).isEmpty() ? start.group(1) : "";
    var verb = ShortNotation.lowerCase(word);
    if (verb.matches(Keyword.ANY)) {
      return slip("slip.colon", verb);
    }
    if (!word.isEmpty() && start.group(2) != null) {
      return slip(StoryParser.VERBS.contains(verb) ? "slip.command" : "slip.keyword", word);
    }
    var embedded = EMBEDDED.matcher(text.split(";", 2)[0]);
    if (embedded.find() && names.node(embedded.group(1)).isEmpty()) {
      return slip("slip.embedded", embedded.group(1));
    }
    return followsWords && isSentence(text, verb) ? slip("slip.wrapped", typed) : Optional.empty();
  }

  private static boolean isSentence(String text, String verb) {
    boolean isLong = text.split("\\h+", -1).length > 3;
    boolean mayBeCommand =
        StoryParser.VERBS.contains(verb)
            || ((!isLong || text.contains(";"))
                && NearestWord.of(verb, StoryParser.VERBS)
                    .filter(it -> verb.startsWith(it.substring(0, 1)))
                    .isPresent());
    return (isLong && text.matches(".*[.?!]")) || !(mayBeCommand || STEP.matcher(text).find());
  }

  private static Optional<StoryException> slip(String key, String quoted) {
    return Optional.of(StoryException.of(key, Printable.shortened(quoted)));
  }
}
