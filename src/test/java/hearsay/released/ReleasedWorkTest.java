package hearsay.released;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.grade.BundledVersions;
import hearsay.teach.lesson.grade.Homework;
import hearsay.teach.lesson.grade.SavedProgress;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedWorkTest {
  private static final Path RELEASE = Samples.ROOT.resolve("4df0fff0e");

  @TempDir private Path scratch;

  private static List<String> results(SavedProgress progress) {
    return progress.attempts().stream()
        .map(it -> it.answers().corrected(_ -> true))
        .map(it -> it.lesson() + " " + it.seed() + " " + it.pages().get(2).answer())
        .toList();
  }

  @Test
  void folderOfWorkAndItsProgressFileOpenWhole() throws IOException {
    var stated = SavedProgress.parse(Files.readString(RELEASE.resolve("progress.txt")));
    var settings =
        new SettingsFile(Files.copy(RELEASE.resolve("settings.json"), scratch.resolve("s.json")));
    var log = Samples.endingWith(".work").getFirst();
    Files.copy(log, Files.createDirectory(settings.workFolder()).resolve(log.getFileName()));
    assertThat(settings.load().error()).isEmpty();

    for (boolean isFolder : List.of(true, false)) {
      var lab = new LabViewModel(Cluster.start(ClusterSettings.of(1)), settings.load().settings());
      try {
        if (isFolder) {
          lab.work().openAndRead(settings.openWork());
        } else {
          lab.progressFiles().load(RELEASE.resolve("progress.txt")).run();
        }

        var progress = lab.study().progress("");
        assertThat(lab.notices().shown()).isEmpty();
        assertThat(progress.topics()).isEqualTo(stated.topics());
        assertThat(results(progress)).hasSize(4).isEqualTo(results(stated));
      } finally {
        lab.close();
      }
    }
  }

  /// The first file's student corrected topic 1 in a review. The second's also corrected an answer
  /// in topic 2, but made a mistake in its task.
  @ParameterizedTest
  @CsvSource({
    "4df0fff0e, replicas, 3 of 3",
    "4df0fff0e, lost-updates, 3 of 3",
    "progress-2, replicas, 3 of 3",
    "progress-2, lost-updates, 2 of 3"
  })
  void progressFileIsGraded(String folder, String topic, String summary) throws IOException {
    var lesson = Course.withId(topic).orElseThrow().lesson();

    try (var homework = Homework.ofLatest(BundledVersions.of(lesson))) {
      var grades = homework.mark(Samples.ROOT.resolve(folder).resolve("progress.txt"), topic);

      assertThat(grades.getFirst().cells()).startsWith("Student One", summary);
    }
  }
}
