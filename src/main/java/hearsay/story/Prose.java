package hearsay.story;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

  /// The text of the `title:` line; empty if there is none.
  String lectureTitle() {
    return !cues.isEmpty() && cues.getFirst().content() instanceof Cue.Title(var words)
        ? words
        : "";
  }

  Prose startingWith(Cue cue) {
    return new Prose(
        title, line, setupLines, Stream.concat(Stream.of(cue), cues.stream()).toList(), text);
  }

  /// Returns the text with one more line, below those of `title:` and `scene:`.
  String textBelowHeadings(String more) {
    int headings = (lectureTitle().isEmpty() ? 0 : 1) + (title == null ? 0 : 1);
    return HEADING
        .matcher(text)
        .results()
        .limit(headings)
        .reduce((_, last) -> last)
        .map(it -> text.substring(0, it.end()) + "\n" + more + text.substring(it.end()))
        .orElse(more + "\n" + text);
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
    return command.isEmpty() ? text : textBelowHeadings(command);
  }
}
