package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.ui.model.settings.LabSettings.Activity;
import hearsay.ui.model.settings.LabSettings.LessonScore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LessonScoresTest {
  @ParameterizedTest
  @CsvSource({
    "1, 4, 3, 4, 3, 4",
    "3, 4, 1, 4, 3, 4",
    "1, 4, 4, 4, 4, 4",
    "4, 4, 0, 4, 4, 4",
    "3, 4, 1, 2, 1, 2"
  })
  void anyScoreCompletesTheLessonAndARetakeKeepsTheBest(
      int first, int firstTotal, int second, int secondTotal, int kept, int total) {
    var activity = new UserActivity(Activity.NONE);

    activity.addScore(new LessonScore("a", first, firstTotal));
    activity.addScore(new LessonScore("a", second, secondTotal));

    assertThat(activity.scores().values()).containsExactly(new LessonScore("a", kept, total));
    assertThat(activity.completedLessons()).containsExactly("a");
  }

  @Test
  void savedScoreWithoutATickCountsAsCompleted() {
    var activity = new UserActivity(with("{'lesson': 'a', 'points': 1, 'total': 2}").activity());

    assertThat(activity.completedLessons()).containsExactly("a");
    assertThat(activity.scores().values()).containsExactly(new LessonScore("a", 1, 2));
  }

  @Test
  void tickFromAReleaseWithoutScoresIsKeptAndGainsTheNextScore() {
    var saved = SettingsJson.read("{\"activity\": {\"completedLessons\": [\"a\", \"b\"]}}");
    var activity = new UserActivity(saved.activity());

    activity.addScore(new LessonScore("a", 1, 2));

    assertThat(activity.toSettings())
        .isEqualTo(
            new Activity(
                List.of(),
                List.of("a", "b"),
                List.of(new LessonScore("a", 1, 2)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                saved.activity().study()));
  }

  @Test
  void bestScoreSurvivesALaterSaveByAnotherWindow(@TempDir Path directory) throws IOException {
    var file = new SettingsFile(directory.resolve("settings.json"));

    file.update(LabSettings.DEFAULT, with("{'lesson': 'a', 'points': 3, 'total': 4}"));
    file.update(LabSettings.DEFAULT, with("{'lesson': 'a', 'points': 1, 'total': 4}"));

    assertThat(new UserActivity(file.load().settings().activity()).scores().values())
        .containsExactly(new LessonScore("a", 3, 4));
  }

  @Test
  void problemsSolvedInTwoWindowsAreAllKept(@TempDir Path directory) throws IOException {
    var file = new SettingsFile(directory.resolve("settings.json"));

    for (var id : List.of("vector easy 1", "fifo hard 2")) {
      var solved = SettingsJson.read("{\"activity\": {\"solvedProblems\": [\"" + id + "\"]}}");
      file.update(LabSettings.DEFAULT, solved);
    }

    assertThat(new UserActivity(file.load().settings().activity()).solvedProblems())
        .containsExactlyInAnyOrder("vector easy 1", "fifo hard 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'lesson': 'a', 'points': 5, 'total': 4}",
        "{'lesson': 'a', 'points': -1, 'total': 4}",
        "{'lesson': 'a', 'points': 'two', 'total': 4}",
        "{'points': 1, 'total': 4}"
      })
  void impossibleScoreIsRefused(String score) {
    assertThatIllegalArgumentException().isThrownBy(() -> with(score));
  }

  private static LabSettings with(String score) {
    return SettingsJson.read(
        ("{'activity': {'lessonScores': [" + score + "]}}").replace('\'', '"'));
  }
}
