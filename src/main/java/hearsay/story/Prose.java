package hearsay.story;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// All that a [Story] has beside its setup and steps.
///
/// @param title that of its `scene:` line, or null if it has no such line
/// @param line where it begins; see [Story.Place#line]
/// @param setupLines the line of each setting in the setup, by its verb
/// @param text its part of the file, with the comments
public record Prose(
    @Nullable String title,
    int line,
    Map<String, Integer> setupLines,
    List<Cue> cues,
    String text) {
  /// A command, or else the comment or the words that end a line. No setup follows a restart.
  private static final Pattern PIECE = Pattern.compile("[#:：].*|[^;；#:：\\v]+");

  private static final Pattern HEADING = Pattern.compile("(?m)^[^#:：\\v]*+[:：].*");

  public Prose {
    setupLines = Map.copyOf(setupLines);
    cues = List.copyOf(cues);
  }

  /// Sets a command of the setup in the text, or removes it if `value` is null.
  Prose withSetup(String verb, @Nullable String value) {
    return new Prose(
        title, line, setupLines, cues, textWith(verb, value == null ? "" : verb + " " + value));
  }

  private String textWith(String verb, String command) {
    var wanted = Pattern.compile("(?i)[^\\p{L}#:]*+" + verb + "\\h");
    for (var piece = PIECE.matcher(text); piece.find(); ) {
      if (wanted.matcher(ShortNotation.normalized(piece.group())).lookingAt()) {
        return text.substring(0, piece.start())
            + piece.group().replace(piece.group().strip(), command)
            + text.substring(piece.end());
      }
    }
    if (command.isEmpty()) {
      return text;
    }
    return title == null
        ? command + "\n" + text
        : HEADING.matcher(text).replaceFirst("$0\n" + command);
  }
}
