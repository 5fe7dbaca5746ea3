package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.grade.Homework.Variants;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// The versions of a bundled lesson that students may have taken.
///
/// When a released lesson changes its [LessonHash] or its marks, the released file is kept as the
/// resource `earlier/ID.N.yaml`, where N counts from 1.
public final class BundledVersions {
  private BundledVersions() {}

  /// Whether a stamp names a bundled version that differs from this variant only in its wording.
  public static boolean isRewordedAs(LessonStamp stamp, Lesson lesson) {
    try {
      for (var version : of(lesson.id()).reversed()) {
        var stamped = version.of(stamp.seed());
        if (LessonHash.of(stamped).equals(stamp.hash())) {
          return LessonHash.withoutWording(stamped).equals(LessonHash.withoutWording(lesson));
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the versions from the oldest to the current one, or none if the ID is unknown.
  public static List<Variants> of(String id) throws IOException {
    var library = LessonLibrary.open();
    if (!library.ids().contains(id)) {
      return List.of();
    }
    var versions = new ArrayList<Variants>();
    while (true) {
      var name = "earlier/" + id + "." + (versions.size() + 1) + LessonFile.EXTENSION;
      try (var in = BundledVersions.class.getResourceAsStream(name)) {
        if (in == null) {
          versions.add(seed -> library.find(id, seed).orElseThrow().lesson().orElseThrow());
          return List.copyOf(versions);
        }
        var text = new String(in.readAllBytes(), UTF_8);
        versions.add(seed -> LessonFile.read(text, name, seed).lesson().orElseThrow());
      }
    }
  }
}
