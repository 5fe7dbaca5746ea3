package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks how the answers to practice problems are kept in the settings.
class SavedProblemTest {
  private static LabSettings withProblem(String json) {
    return SettingsJson.read("{\"activity\": {\"recentProblems\": [%s]}}".formatted(json));
  }

  @Test
  void twoWindowsKeepBothProblemsWithTheirEqualAndEmptyAnswers() {
    var problem =
        """
        {"topic": "fifo", "difficulty": "easy", "seed": "%s", "answers": ["1", "", "1", null], "isHelped": true, "isSolved": false}
        """;

    var merged =
        SettingsJson.merge(
            LabSettings.DEFAULT,
            withProblem(problem.formatted("ş")),
            withProblem(problem.formatted("007")));

    var read = SettingsJson.read(new String(SettingsJson.write(merged), StandardCharsets.UTF_8));
    var answers = List.of("1", "", "1", "");
    assertThat(new UserActivity(read.activity()).recentProblems())
        .containsExactly(
            new SavedProblem("fifo", "easy", "ş", answers, true, false),
            new SavedProblem("fifo", "easy", "007", answers, true, false));
  }
}
