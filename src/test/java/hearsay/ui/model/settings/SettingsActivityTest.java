package hearsay.ui.model.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsActivityTest {
  @Test
  void olderSettingsHaveNoActivity() {
    assertThat(SettingsJson.read("{\"arePanesKnown\": true}").activity())
        .isEqualTo(LabSettings.Activity.NONE);
  }

  @Test
  void activityKeepsItsOrderAndSurvivesSaving() {
    var settings =
        SettingsJson.read(
            """
            {"activity": {"recentFiles": ["b", null, "", "a"], "completedLessons": ["decrements"]}}
            """);
    var activity = new UserActivity(settings.activity());

    assertThat(activity.recentFiles()).containsExactly(file("b"), file("a"));
    assertThat(activity.completedLessons()).containsExactly("decrements");
    assertThat(SettingsJson.read(new String(SettingsJson.write(settings), UTF_8)))
        .isEqualTo(settings);
  }

  @Test
  void anInvalidListElementIsReportedByTheNameOfItsList() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingsJson.read("{\"activity\": {\"recentFiles\": [{}]}}"))
        .withMessageContaining("recentFiles");
  }

  @Test
  void recentFilesAreDistinctAndBounded() {
    var activity = new UserActivity(LabSettings.Activity.NONE);
    for (int i = 0; i < 20; i++) {
      activity.addRecentFile(file("run" + i));
    }
    activity.addRecentFile(Path.of("./run18"));

    assertThat(activity.recentFiles())
        .hasSize(UserActivity.MAX_RECENT_FILES)
        .startsWith(file("run18"), file("run19"), file("run17"));
  }

  private static Path file(String name) {
    return Path.of(name).toAbsolutePath();
  }
}
