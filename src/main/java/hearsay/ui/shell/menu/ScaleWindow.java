package hearsay.ui.shell.menu;

import static hearsay.ui.control.MenuItems.item;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Texts;
import hearsay.ui.chart.ScalePane;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.draw.PngWriter;
import hearsay.ui.model.experiment.ScaleLab;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.dialog.Dialogs;
import hearsay.ui.shell.theme.LabTheme;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.Scene;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// A child window for the scalability experiments. Closing the window cancels the running
/// experiment. JavaFX thread only.
public final class ScaleWindow {
  private static final Texts TEXTS = Texts.of(ScaleWindow.class);

  private static final double WIDTH = 1120;
  private static final double HEIGHT = 720;

  private final PulseListeners pulses;
  private final Appearance appearance;
  private final Recordings recordings;
  private final FileMenu files;
  private final Stage main;
  private @Nullable ScaleLab experiments;
  private @Nullable Stage stage;

  public ScaleWindow(
      PulseListeners pulses,
      Appearance appearance,
      Recordings recordings,
      FileMenu files,
      Stage main) {
    this.pulses = pulses;
    this.appearance = appearance;
    this.recordings = recordings;
    this.files = files;
    this.main = main;
  }

  public void open() {
    if (stage != null) {
      stage.toFront();
      return;
    }
    // Keep earlier results when the window reopens.
    var scale = experiments == null ? new ScaleLab(pulses) : experiments;
    experiments = scale;
    var export = new MenuButton();
    LocalizedBindings.bind(export.textProperty(), () -> TEXTS.get("scale.export"));
    var pane = new ScalePane(scale, appearance, export);
    var scene = new Scene(new StackPane(pane), WIDTH, HEIGHT);
    var opened = LabTheme.window(scene, appearance, () -> TEXTS.get("scale.title"));
    Dialogs.makeDialog(opened, main);
    LocalizedBindings.onLanguageChange(
        export, () -> export.getItems().setAll(exports(opened, pane)));
    opened.setMinWidth(LabSettings.MIN_WIDTH);
    opened.setMinHeight(LabSettings.MIN_HEIGHT);
    opened.setOnHidden(event -> {
      scale.cancel();
      stage = null;
    });
    stage = opened;
    opened.show();
  }

  private List<MenuItem> exports(Stage owner, ScalePane pane) {
    return List.of(
        export(
            owner,
            TEXTS.get("scale.export.png"),
            "scale.png",
            () -> PngWriter.bytes(pane.picture())),
        export(owner, TEXTS.get("scale.export.svg"), "scale.svg", () -> bytes(pane.svg())),
        export(owner, TEXTS.get("scale.export.csv"), "scale.csv", () -> bytes(pane.csv())));
  }

  private MenuItem export(Stage owner, String text, String name, Supplier<byte[]> content) {
    return item(
        text,
        () -> {
          var bytes = content.get();
          files.chooseExportFile(
              owner,
              name,
              file ->
                  recordings.export(
                      file,
                      progress -> {
                        AtomicFile.write(file, out -> out.write(bytes));
                        return "";
                      }));
        });
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
