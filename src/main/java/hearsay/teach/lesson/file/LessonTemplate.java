package hearsay.teach.lesson.file;

import hearsay.base.file.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The small, commented example from which authors start a new lesson.
public final class LessonTemplate {
  private static final String RESOURCE = "/hearsay/assets/lessons/new/my-lesson.yaml";

  private static final String ID = "my-lesson";

  private LessonTemplate() {}

  /// Writes the template to a new file. The file name determines the lesson ID.
  ///
  /// @throws IllegalArgumentException if the file name is invalid
  /// @throws IOException if the file exists or cannot be written
  public static void write(Path file) throws IOException {
    var id = LessonFile.id(file);
    if (Files.exists(file)) {
      throw new IOException(file + " already exists: choose a different name");
    }
    LessonFile.write(file, Resources.text(LessonTemplate.class, RESOURCE).replace(ID, id));
  }
}
