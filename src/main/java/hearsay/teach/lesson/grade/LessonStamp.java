package hearsay.teach.lesson.grade;

import hearsay.journal.file.Recording;
import hearsay.teach.lesson.Lesson;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What saved answers and recordings state about the version of the lesson that a student took.
///
/// @param hash the [LessonHash] of the variant that `seed` selected
public record LessonStamp(String hash, long seed) {
  /// The bookmark that stores the stamp in a recording. It is never translated.
  private static final Pattern LABEL = Pattern.compile("Lesson hash: (\\w+) \\((-?\\d{1,19})\\)");

  public static LessonStamp of(Lesson lesson, long seed) {
    return new LessonStamp(LessonHash.of(lesson), seed);
  }

  /// Adds the stamp to a recording, as a bookmark.
  public Recording addTo(Recording recording) {
    return recording.withFirstBookmark("Lesson hash: " + hash + " (" + seed + ")");
  }

  /// Returns the stamp that [#addTo] stored in a recording.
  public static Optional<LessonStamp> in(Recording recording) {
    try {
      return recording.bookmarks().stream()
          .map(bookmark -> LABEL.matcher(bookmark.text()))
          .filter(Matcher::matches)
          .map(label -> new LessonStamp(label.group(1), Long.parseLong(label.group(2))))
          .findFirst();
    } catch (NumberFormatException _) {
      return Optional.empty(); // a user's own bookmark
    }
  }
}
