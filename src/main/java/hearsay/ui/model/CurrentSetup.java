package hearsay.ui.model;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;

/// Reads the window's current setup in the form that settings and presets store.
record CurrentSetup(Appearance appearance, ClusterChoice choice) {
  LabSettings.Start start(LabSettings.WindowSize size) {
    return new LabSettings.Start(
        appearance.levelPreference().chosen(),
        appearance.stagePreference().chosen(),
        appearance.chosenDarkProperty().get(),
        appearance.projectorProperty().get(),
        size,
        nodes(),
        appearance.viewportProperty().get());
  }

  /// No file may start a user's rule, so the latest built-in rule takes its place.
  ClusterSettings nodes() {
    var setup = choice.builtIn();
    return ClusterSettings.of(setup.nodes())
        .withRule(setup.rule())
        .withTopology(setup.topology())
        .withHopNanos(setup.hopNanos())
        .withGossipMode(setup.gossipMode())
        .withLog(setup.isLogged());
  }
}
