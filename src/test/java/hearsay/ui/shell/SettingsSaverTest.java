package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import java.nio.file.Path;
import javafx.animation.AnimationTimer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What a killed process would leave is in the file while the window runs.
@Tag("long")
class SettingsSaverTest {
  @TempDir private Path directory;
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private SettingsFile file;
  private SettingsSaver saver;

  @BeforeEach
  void startSaving() {
    file = new SettingsFile(directory.resolve("settings.json"));
    var model = lab.viewModel();
    saver = lab.onFx(() -> new SettingsSaver(file, model.settings(), model, lab.stage()));
  }

  @AfterEach
  void stopSaving() {
    lab.run(saver::close);
  }

  private LabSettings.Activity stored() {
    return file.load().settings().activity();
  }

  @Test
  void constantChangeDoesNotPutOffTheWrite() {
    var typing =
        new AnimationTimer() {
          @Override
          public void handle(long nanos) {
            lab.viewModel().activity().courseTabProperty().set("tab " + nanos);
          }
        };
    lab.run(typing::start);
    try {
      lab.until(() -> !stored().courseTab().isEmpty());
    } finally {
      lab.run(typing::stop);
    }
    assertThat(stored().courseTab()).startsWith("tab ");
  }
}
