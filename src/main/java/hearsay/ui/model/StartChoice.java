package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// Start-up settings. The next launch uses the defaults unless the user has saved the current
/// setup. Application thread only.
public final class StartChoice {
  private static final Texts TEXTS = Texts.of(StartChoice.class);

  private final ObjectProperty<LabSettings.Start> chosen;
  private final CurrentSetup current;
  private final Presets presets;
  private final Captions captions;
  private final Runnable resetWindow;
  private boolean isSaving = true;

  /// @param resetWindow restores the default appearance and layout
  StartChoice(
      LabSettings.Start chosen,
      CurrentSetup current,
      Presets presets,
      Captions captions,
      Runnable resetWindow) {
    this.chosen = new SimpleObjectProperty<>(chosen);
    this.current = current;
    this.presets = presets;
    this.captions = captions;
    this.resetWindow = resetWindow;
  }

  public Presets presets() {
    return presets;
  }

  /// Whether this window saves changes to the settings.
  public boolean isSaving() {
    return isSaving;
  }

  void stopSaving() {
    isSaving = false;
  }

  public ObjectProperty<LabSettings.Start> chosenProperty() {
    return chosen;
  }

  /// Makes the current setup and window size the start-up settings.
  public void save(LabSettings.WindowSize size) {
    chosen.set(current.start(size));
    var rule = ClusterChoice.name(chosen.get().cluster().rule());
    var asNow = current.choice().fileName().isEmpty() ? "start.as_now" : "start.custom";
    captions.showText(TEXTS.phrase(asNow, rule));
  }

  /// Restores the default preferences. The run goes on.
  public void resetToDefaults() {
    chosen.set(LabSettings.DEFAULT.start());
    resetWindow.run();
  }
}
