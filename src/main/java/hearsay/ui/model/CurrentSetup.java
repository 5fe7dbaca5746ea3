package hearsay.ui.model;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.command.PaceControl;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;

/// Reads the window's current setup in the form that settings and presets store.
record CurrentSetup(Appearance appearance, ClusterChoice choice, PaceControl pace) {
  LabSettings.Start start(LabSettings.WindowSize size) {
    return new LabSettings.Start(
        appearance.levelProperty().get(),
        appearance.stageProperty().get(),
        appearance.chosenDark(),
        appearance.projectorProperty().get(),
        size,
        nodes(),
        appearance.viewportProperty().get());
  }

  /// No file may start a user's rule, so the latest built-in rule takes its place.
  ClusterSettings nodes() {
    var shape = choice.shape();
    var setup = choice.builtIn();
    return ClusterSettings.of(Math.clamp(shape.nodesProperty().get(), 1, shape.maxNodes()))
        .withRule(setup.rule())
        .withTopology(shape.topologyProperty().get())
        .withHopNanos(pace.hopNanos())
        .withLog(setup.isLogged());
  }
}
