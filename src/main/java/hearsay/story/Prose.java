package hearsay.story;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// All that a [Story] has beside its setup and steps.
///
/// @param title that of its `scene:` line, or null if it has no such line
/// @param line where it begins; see [Story.Place#line]
/// @param text its part of the file, with the comments
public record Prose(@Nullable String title, int line, List<Cue> cues, String text) {
  public Prose {
    cues = List.copyOf(cues);
  }

  /// Sets a command of the setup in the text, or removes it if `value` is null.
  Prose withSetup(String verb, @Nullable String value) {
    var command = value == null ? "" : verb + " " + value;
    var written =
        Pattern.compile(
                "(?im)^((?:[^#:：\\v]*;)?[\\h\\p{Cf}\\p{P}`&&[^#;]]*+)"
                    + verb
                    + "\\h[^;#\\v]*[\\p{L}\\p{N}]")
            .matcher(text);
    if (written.find()) {
      return new Prose(title, line, cues, written.replaceFirst("$1" + command));
    }
    var heading = Pattern.compile("(?m)^[^#:：\\v]*+[:：].*").matcher(text);
    return new Prose(
        title,
        line,
        cues,
        title == null ? command + "\n" + text : heading.replaceFirst("$0\n" + command));
  }
}
