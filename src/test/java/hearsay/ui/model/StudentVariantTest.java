package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.file.RecordingFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.grade.LessonStamp;
import hearsay.teach.lesson.grade.StudentSeed;
import hearsay.ui.model.lesson.Lessons;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class StudentVariantTest {
  @Test
  void seedReachesTheRecording(@TempDir Path directory) throws Exception {
    long seed = StudentSeed.of("Işık");
    var library = LessonLibrary.open();
    var lesson = library.find("one-click", seed).orElseThrow().lesson().orElseThrow();
    var first = new LabOptions.FirstLesson(lesson, null, seed, "Işık");
    try (var lab = new PulsedLab(ClusterSettings.of(lesson.setup().nodes()))) {
      LabOptions.of(
              LabOptions.Setup.of(null, null, null, seed),
              LabOptions.Network.LOCAL,
              new LabOptions.Source(null, first, null, null))
          .beginLesson(lab.model().lessons(), lab.model().recordings());
      var saved = new ArrayList<Path>();
      var view = lab.model().lessons().viewProperty();

      lab.until(() -> view.get() instanceof Lessons.View.Playing);
      lab.model().recordings().save(directory.resolve("upload"), saved::add);
      lab.until(() -> !saved.isEmpty());

      assertThat(StudentSeed.labelOf(RecordingFile.read(saved.getFirst(), _ -> {})))
          .isEqualTo("Işık");
      assertThat(LessonStamp.in(RecordingFile.read(saved.getFirst(), _ -> {})))
          .contains(LessonStamp.of(lesson, seed));
    }
  }
}
