package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.SettingsFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What the window changes by itself does not reach the settings file.
class UnsavedLayoutTest {
  @TempDir private Path directory;
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void kioskSavesNothing() {
    var file = new SettingsFile(directory.resolve("settings.json"));
    var saver = saver(file);
    lab.run(() -> lab.viewModel().lessons().showChooserOnFirstUse());

    lab.openToAll();
    lab.run(() -> lab.viewModel().appearance().zoomIn());
    lab.run(saver::close);

    assertThat(file.path()).doesNotExist();
  }

  private SettingsSaver saver(SettingsFile file) {
    return lab.onFx(
        () -> new SettingsSaver(file, lab.viewModel().settings(), lab.viewModel(), lab.stage()));
  }
}
