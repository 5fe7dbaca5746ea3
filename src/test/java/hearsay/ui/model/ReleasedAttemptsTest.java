package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.StudyPlan.Standing;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Opens the attempts of a release whose lessons have since changed.
@Tag("long")
class ReleasedAttemptsTest {
  private static final Path RELEASED =
      Path.of("src/test/resources/hearsay/released/c565a9246/settings.json");
  private static final Duration FRAME = Duration.ofMillis(100);

  private static void awaitLesson(PulsedLab lab, MemoryHost host) {
    lab.until(() -> {
      host.scheduler().sleep(FRAME);
      lab.sleep(FRAME.toNanos());
      return lab.model().lessons().viewProperty().get() instanceof View.Playing;
    });
  }

  @ParameterizedTest
  @CsvSource({
    "crash-and-recover, 9 25 20",
    "one-click, 6 8",
    "merge-maximum, 14 16 15",
    "two-at-once, 7 10"
  })
  void anAttemptOpensWithItsAnswersAlsoAfterASave(String id, String answers, @TempDir Path folder)
      throws IOException {
    var file = new SettingsFile(Files.copy(RELEASED, folder.resolve("settings.json")));

    for (int launch = 0; launch < 2; launch++) {
      var settings = file.load().settings();
      var host = new MemoryHost();
      try (var lab = new PulsedLab(ClusterSettings.of(1).withHost(host), settings)) {
        var lessons = lab.model().lessons();
        lab.model().work().openAndRead(file.openWork());
        lessons.opener().resume(id);
        awaitLesson(lab, host);
        for (var notice : List.copyOf(lab.model().notices().shown())) {
          notice.action().run(); // the lesson has changed in more than its words
          awaitLesson(lab, host);
        }

        var playing = (View.Playing) lessons.viewProperty().get();
        assertThat(playing.progress().phase()).isEqualTo(Phase.FINISHED);
        assertThat(lessons.handIn().answers(playing).pages().values())
            .map(SavedAnswers.Work::answer)
            .filteredOn(answer -> !answer.isEmpty())
            .containsExactlyInAnyOrderElementsOf(List.of(answers.split(" ")));
        assertThat(lab.model().study().planProperty().get().topics())
            .filteredOn(Standing::isReady)
            .map(standing -> standing.topic().lesson())
            .containsExactly("one-click", "two-at-once", "merge-maximum", "crash-and-recover");
        file.update(settings, lab.model().settings());
      }
    }
  }
}
