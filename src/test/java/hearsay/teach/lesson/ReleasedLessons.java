package hearsay.teach.lesson;

import hearsay.teach.lesson.file.LessonFile;
import java.nio.file.Path;

/// The bundled lessons of one release, as fixtures whose pages never change. Tests of how lessons
/// work use these, so that rewriting a bundled lesson affects only the tests of its content.
public final class ReleasedLessons {
  private static final Path FOLDER =
      Path.of("src/test/resources/hearsay/released/33c1c0d5e/lessons");

  private ReleasedLessons() {}

  public static Path file(String id) {
    return FOLDER.resolve(id + LessonFile.EXTENSION);
  }

  /// Returns the variant for seed 1.
  public static Lesson of(String id) {
    return of(id, 1);
  }

  public static Lesson of(String id, long seed) {
    var result = LessonFile.read(file(id), seed);
    return result.lesson().orElseThrow(() -> new AssertionError(result.problems()));
  }
}
