package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.grade.Homework.Variants;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The versions of a bundled lesson that students may have taken.
///
/// When a released lesson changes its [LessonHash] or its marks, the released file is kept as the
/// resource `earlier/ID.N.yaml`, where N counts from 1.
public final class BundledVersions {
  private BundledVersions() {}

  /// Returns the versions from the oldest to the current one, or none if the ID is unknown.
  public static List<Variants> of(String id) throws IOException {
    var name = id + LessonFile.EXTENSION;
    return texts(id).stream()
        .<Variants>map(text -> seed -> LessonFile.read(text, name, seed).lesson().orElseThrow())
        .toList();
  }

  /// Like [#of], but returns the YAML of each version.
  public static List<String> texts(String id) throws IOException {
    var current = LessonLibrary.open().text(id);
    var versions = new ArrayList<String>();
    while (current.isPresent()) {
      var name = "earlier/" + id + "." + (versions.size() + 1) + LessonFile.EXTENSION;
      try (var in = BundledVersions.class.getResourceAsStream(name)) {
        if (in == null) {
          versions.add(current.get());
          break;
        }
        versions.add(new String(in.readAllBytes(), UTF_8));
      }
    }
    return List.copyOf(versions);
  }
}
