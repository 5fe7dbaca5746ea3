package hearsay.ui.shell;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.beans.InvalidationListener;
import javafx.stage.Stage;
import javafx.util.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Merges each change into the settings file within a second, so that it is not lost if the process
/// is killed. Create instances on the JavaFX thread.
final class SettingsSaver {
  private static final Logger LOG = LoggerFactory.getLogger(SettingsSaver.class);
  private static final Duration DELAY = Duration.seconds(1);

  private final SettingsFile file;
  private final LabViewModel lab;
  private final SerialExecutor disk = new SerialExecutor("hearsay-settings");
  private final PauseTransition delay = new PauseTransition(DELAY);

  /// The window's settings at the last successful save. Used only by the `disk` thread.
  private LabSettings written;

  private volatile boolean isClosed;

  SettingsSaver(SettingsFile file, LabSettings initial, LabViewModel lab, Stage stage) {
    this.file = file;
    this.lab = lab;
    written = initial;
    delay.setOnFinished(event -> write());
    // A running delay is not restarted, or constant typing would put the write off for ever.
    InvalidationListener changed = property -> delay.play();
    Stream.of(
            Stream.of(lab.start().chosenProperty(), lab.notes().placeProperty()),
            lab.appearance().savedProperties(),
            lab.activity().savedProperties(),
            lab.panes().savedProperties())
        .flatMap(each -> each)
        .forEach(property -> property.addListener(changed));
    stage.setOnHiding(event -> write());
  }

  private void write() {
    if (!isClosed && lab.start().isSaving()) {
      var now = lab.settings();
      var _ = disk.submit(() -> save(now)); // save() logs write failures
    }
  }

  private LabSettings save(LabSettings settings) {
    try {
      file.update(written, settings);
      written = settings;
    } catch (IOException e) {
      LOG.warn("The settings could not be written to {}: {}", file.path(), e.getMessage());
    }
    return settings;
  }

  /// Saves pending changes and waits for the write. Any thread may call this once the window is no
  /// longer in use.
  void close() {
    write();
    isClosed = true;
    disk.submit(() -> written).join();
    disk.close();
  }
}
