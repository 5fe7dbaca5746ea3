package hearsay.base.file;

import java.util.List;
import java.util.regex.Pattern;

/// What a learning platform put in front of a file's name. Both parts are empty for any other name.
///
/// @param prefix all of it, such as `anna_101_9001_`
/// @param submitter the part that all files of one submission share, such as `anna_101_`
public record Upload(String prefix, String submitter) {
  /// The first group is the submitter.
  private static final List<Pattern> UPLOADS =
      List.of(
          Pattern.compile("(.*_)assignsubmission_[a-z]+(?:_|$)"), // Moodle
          Pattern.compile("(.*_\\d{4}(?:-\\d\\d){5})(?:_|$)"), // Blackboard
          Pattern.compile("((?:.*?_)??(?:\\d+_)+)\\d{3,}_"), // Canvas
          Pattern.compile("((?:.*?_)??\\d+_)\\d+_"));

  private static final Pattern LATE = Pattern.compile("(?i)(?<![^_])late_");

  /// Reads a name without its extension.
  public static Upload of(String name) {
    for (var pattern : UPLOADS) {
      var match = pattern.matcher(name);
      if (match.lookingAt()) {
        return new Upload(match.group(), LATE.matcher(match.group(1)).replaceFirst(""));
      }
    }
    return new Upload("", "");
  }
}
