package hearsay.story;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Counts the lines that look like those of a story, for [FileKind]. It is more lenient than the
/// parser, so that a story with mistakes gets the parser's errors.
final class StoryLines {
  /// Indentation, Markdown's marks and the number of a list item.
  private static final String MARKS = "(?:[\\h\\p{Cf}>*_`#•–+-]|\\d{1,3}[.)]){0,40}+";

  private static final String COLON = "[\\h\\d*_]*+[:：]";
  private static final String SHORT_STEP =
      "\\p{L}\\w*+\\h?(?:[-+−>→←↔]{1,3}+\\h?\\w++(?:@\\d++)?|:restart)";
  private static final String STEP_END = "(?:[\\h,]*+(?:$|[;#])|\\h++" + SHORT_STEP + ")";

  private static final Pattern SCENE = Pattern.compile("(?i)" + MARKS + "scene" + COLON);
  private static final Pattern SPEECH =
      Pattern.compile("(?i)(?:[^;{]*+;)?" + MARKS + "(?:say|ask)" + COLON);
  private static final Pattern WORDS = Pattern.compile(MARKS + Keyword.ANY + COLON);
  private static final Pattern NODE_STEP =
      Pattern.compile("(?i)" + MARKS + "(?=n\\d)" + SHORT_STEP + STEP_END);
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?i)%s(?:(?:%s|n\\d++)\\b|%s%s)"
              .formatted(MARKS, String.join("|", StoryParser.VERBS), SHORT_STEP, STEP_END));

  /// What may follow the commands of a line.
  private static final Pattern FREE_TEXT = Pattern.compile("#|;\\h*+" + Keyword.ANY + COLON);

  private final List<String> lines;
  private final List<String> others = new ArrayList<>();

  /// The lines of a story. Those with braces are left out, because a log may have them too.
  private final List<String> typical = new ArrayList<>();

  private int size;

  /// Takes lines that are not blank.
  StoryLines(List<String> lines) {
    this.lines = lines;
    for (var line : lines) {
      var commands = FREE_TEXT.split(line, 2)[0];
      boolean isTypical =
          WORDS.matcher(line).lookingAt()
              || (COMMAND.matcher(line).lookingAt() && !commands.contains("{"));
      boolean isDecoration = line.stripLeading().startsWith("#") || LineSlips.isDecoration(line);
      size += isDecoration ? 0 : 1;
      if (!isTypical && !isDecoration) {
        others.add(line);
      } else if (isTypical && !line.contains("{")) {
        typical.add(line);
      }
    }
  }

  /// The lines that a story would not have.
  List<String> others() {
    return others;
  }

  /// The number of lines other than comments, rulers and code fences.
  int size() {
    return size;
  }

  boolean hasScene() {
    return has(SCENE);
  }

  /// Whether a line has a step such as `n1+1` at its very start, where YAML cannot have it.
  boolean hasStep() {
    return typical.stream()
        .anyMatch(line -> Character.isLetter(line.charAt(0)) && starts(line, NODE_STEP));
  }

  /// Whether there is a line that only a story has.
  boolean isCertain() {
    return hasScene() || has(SPEECH) || has(NODE_STEP);
  }

  /// Whether a story's lines outnumber the others by more than the texts of a log's events can.
  boolean isPredominant() {
    return typical.size() > 2 * others.size();
  }

  /// Whether at least half of the lines look like a story's, or the parser accepts them all.
  boolean isLikely() {
    return size > 0 && (2 * typical.size() >= size || isValid());
  }

  boolean isValid() {
    try {
      var _ = Lecture.parse(String.join("\n", lines));
      return true;
    } catch (StoryException _) {
      return false;
    }
  }

  private boolean has(Pattern start) {
    return typical.stream().anyMatch(line -> starts(line, start));
  }

  private static boolean starts(String line, Pattern start) {
    return start.matcher(line).lookingAt();
  }
}
