package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What the window changes by itself does not reach the settings file.
@Tag("long")
class UnsavedLayoutTest {
  @TempDir private Path directory;
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void kioskSavesNothing() {
    var file = new SettingsFile(directory.resolve("settings.json"));
    var saver = saver(file);
    lab.run(() -> lab.viewModel().lessons().choose());

    lab.openToAll();
    lab.run(() -> lab.viewModel().appearance().zoomIn());
    lab.run(saver::close);

    assertThat(file.path()).doesNotExist();
  }

  @Test
  void lessonDiagramIsNotSaved() {
    var lesson =
        LessonLibrary.open().find("happens-before", 1).orElseThrow().lesson().orElseThrow();
    var panes = lab.viewModel().panes();
    lab.run(() -> panes.load(new LabSettings.Panes(true, false, 400, 300, 2)));
    var file = new SettingsFile(directory.resolve("settings.json"));
    var saver = saver(file);

    lab.run(() -> lab.viewModel().lessons().opener().start(lesson));
    lab.until(() -> lab.isShown("#diagram"));
    lab.run(saver::close);

    assertThat(lab.onFx(panes::saved)).isEqualTo(new LabSettings.Panes(true, false, 400, 300, 2));
    assertThat(file.load().settings().start()).isEqualTo(LabSettings.DEFAULT.start());
    assertThat(file.load().settings().panes()).isEqualTo(LabSettings.DEFAULT.panes());
  }

  private SettingsSaver saver(SettingsFile file) {
    return lab.onFx(
        () -> new SettingsSaver(file, lab.viewModel().settings(), lab.viewModel(), lab.stage()));
  }
}
