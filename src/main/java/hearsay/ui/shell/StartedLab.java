package hearsay.ui.shell;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.process.EngineHome;
import hearsay.journal.file.RecordingException;
import hearsay.journal.importer.RecordingLoader;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;

/// The result of the startup work that does not need the JavaFX toolkit.
///
/// @param loaded the saved settings as overridden by the options
/// @param initial the view model's settings before the user could change any
record StartedLab(
    LabViewModel viewModel, SettingsFile file, SettingsFile.Loaded loaded, LabSettings initial) {
  private static final Texts TEXTS = Texts.of(StartedLab.class);

  /// Loads the settings, then starts the cluster or opens the recording.
  ///
  /// @throws IOException if the nodes cannot open their ports
  static StartedLab start(LabOptions options, SettingsFile file) throws IOException {
    var loaded = file.load();
    var saved = loaded.settings();
    var shown = options.look().override(options.isFresh() ? saved.withDefaultLayout() : saved);
    var viewModel = viewModel(options, shown);
    viewModel.start().chosenProperty().set(saved.start());
    options.look().applyTo(viewModel.appearance());
    viewModel.panes().remember(saved.panes());
    viewModel.appearance().rememberScale(saved.looks().scale());
    viewModel.start().presets().setDirectory(file.presets());
    if (!Language.isOverridden()) {
      viewModel.appearance().setLanguage(saved.looks().language());
    }
    viewModel.appearance().setKeys(saved.looks().keys());
    viewModel
        .comparison()
        .setOtherEngines(
            EngineHome.installed().stream()
                .map(home -> new ComparisonVariant.OtherEngine(home.capabilities().name(), home))
                .toList());
    if (options.level() != null) {
      viewModel.appearance().levelProperty().set(options.level());
    }
    viewModel.workAlerts().setFolder(file.workFolder());
    var initial = viewModel.settings();
    if (options.source().lesson() == null) {
      viewModel.work().open(file.openWork()); // it is read once the window is shown
    } else {
      viewModel.work().openAndRead(file.openWork());
    }
    if (options.source().engine() == null && options.source().recording() == null) {
      options.beginLesson(viewModel.lessons(), viewModel.recordings());
    }
    return new StartedLab(viewModel, file, new SettingsFile.Loaded(shown, loaded.error()), initial);
  }

  /// Creates the window's view model. If the recording named in `options` cannot be read, the view
  /// model starts a live cluster and shows a notice.
  static LabViewModel viewModel(LabOptions options, LabSettings settings) throws IOException {
    var usual = options.cluster(settings.start());
    var recording = options.source().recording();
    if (options.source().engine() != null) {
      var starting = new LabViewModel(usual, settings);
      starting.engine().begin(options.source().engine(), usual);
      return starting;
    }
    if (recording == null) {
      var started = new LabViewModel(Cluster.start(usual), settings);
      if (options.source().ownRule() != null) {
        started.rules().adopt(options.source().ownRule());
      }
      return started;
    }
    try {
      var recorded = RecordingLoader.read(recording.file(), progress -> {});
      var shown = new LabViewModel(usual, settings);
      shown.recordings().show(recorded, recording.file());
      shown.momentLinks().show(recording.moment());
      return shown;
    } catch (RecordingException e) {
      var instead = new LabViewModel(Cluster.start(usual), settings);
      var trouble =
          TEXTS.get("session.failed", recording.file().toString(), String.valueOf(e.getMessage()));
      instead.notices().add(Notice.warning(trouble, TEXTS.get("session.instead")));
      return instead;
    }
  }
}
