package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsActivityTest {
  @Test
  void olderSettingsHaveNoActivity() {
    assertThat(SettingsText.read("{\"arePanesKnown\": true}").activity())
        .isEqualTo(LabSettings.Activity.NONE);
  }

  @Test
  void activityKeepsItsOrderAndSurvivesSaving() {
    var settings =
        SettingsText.read(
            """
            {"activity": {"recentFiles": ["b", null, "", "a"], "study": {"tab": "study"}}}
            """);
    var activity = new UserActivity(settings.activity());

    assertThat(activity.recentFiles()).containsExactly(file("b"), file("a"));
    assertThat(activity.courseTabProperty().get()).isEqualTo("study");
    assertThat(SettingsText.savedAndRead(settings)).isEqualTo(settings);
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
