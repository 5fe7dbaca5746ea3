package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// Start-up settings, and the commands to start over and quit. The next launch uses the defaults
/// unless the user has saved the current setup. Application thread only.
public final class StartChoice {
  private static final Texts TEXTS = Texts.of(StartChoice.class);

  private final LabViewModel lab;
  private final ObjectProperty<LabSettings.Start> chosen;
  private final Presets presets;
  private boolean isSaving = true;

  StartChoice(LabViewModel lab, LabSettings.Start chosen) {
    this.lab = lab;
    this.chosen = new SimpleObjectProperty<>(chosen);
    presets = new Presets(lab);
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

  /// Whether the start-up settings match the current setup and window size.
  public boolean matchesCurrent(LabSettings.WindowSize size) {
    var usual = chosen.get().size();
    return usual.isCloseTo(size) && chosen.get().equals(current(usual));
  }

  /// Switches the start-up settings between the current setup and the defaults.
  public void toggle(LabSettings.WindowSize size) {
    chosen.set(matchesCurrent(size) ? LabSettings.DEFAULT.start() : current(size));
    var rule = ClusterChoice.name(chosen.get().cluster().rule());
    var asNow = lab.choice().fileName().isEmpty() ? "start.as_now" : "start.custom";
    lab.captions()
        .showText(
            matchesCurrent(size) ? TEXTS.phrase(asNow, rule) : TEXTS.phrase("start.as_first"));
  }

  /// Starts a fresh cluster. During a lesson, asks whether to restart the lesson instead.
  public void startOver() {
    if (lab.lessons().isPlaying()) {
      lab.gate()
          .confirmation()
          .ask(
              TEXTS.phrase("lesson.again"),
              TEXTS.phrase("lesson.again.yes"),
              lab.lessons()::restart);
    } else if (lab.lessons().isHidden()) {
      lab.lessons().close();
      if (!lab.isBusy()) { // otherwise the previous setup is starting already
        lab.choice().startOver();
      }
    } else if (lab.rules().isStopped()) {
      lab.rules().restart();
    } else {
      lab.choice().startOver();
    }
  }

  /// Returns whether the window may close immediately. If the result is false, `quit` runs once
  /// pending files are written and the user has agreed to lose any unsaved bookmarks.
  public boolean mayQuit(Runnable quit) {
    if (lab.sessions().deferQuit(() -> tryAgain(quit))) {
      return false;
    }
    if (!lab.sessions().hasUnsavedBookmarks(lab.gate().find().map(Engine::journal))) {
      return true;
    }
    lab.gate().confirmation().ask(TEXTS.phrase("quit"), TEXTS.phrase("quit.yes"), quit);
    return false;
  }

  private void tryAgain(Runnable quit) {
    if (mayQuit(quit)) {
      quit.run();
    }
  }

  public void resetToDefaults() {
    chosen.set(LabSettings.DEFAULT.start());
    lab.discovery().resetShown();
    lab.appearance().reset();
    lab.panes().reset();
    lab.positions().clear();
    lab.choice().startDefault();
  }

  LabSettings.Start current(LabSettings.WindowSize size) {
    var looks = lab.appearance();
    return new LabSettings.Start(
        looks.levelProperty().get(),
        looks.chosenDark(),
        looks.projectorProperty().get(),
        size,
        currentNodes(),
        looks.viewportProperty().get());
  }

  /// No file may start a user's rule, so the latest built-in rule takes its place.
  private LabSettings.Nodes currentNodes() {
    var shape = lab.choice().shape();
    var setup = lab.choice().builtIn();
    return new LabSettings.Nodes(
        Math.clamp(shape.nodesProperty().get(), 1, shape.maxNodes()),
        setup.rule(),
        shape.topologyProperty().get(),
        lab.pace().hopNanos(),
        setup.isLogged());
  }
}
