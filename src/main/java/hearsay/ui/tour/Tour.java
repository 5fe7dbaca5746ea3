package hearsay.ui.tour;

import hearsay.base.file.AtomicFile;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.file.RecordingFile;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.LabWindow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// An automated demonstration of the main features that produces screenshots and a report. The tour
/// takes under two minutes and needs a display or the headless JavaFX platform.
///
/// @param nodes from [#MIN_NODES] to [#MAX_NODES]
/// @param recordingFile the file in which to record the first chapter, or null to record nothing
/// @param out receives each line of the report
public record Tour(int nodes, Path directory, @Nullable Path recordingFile, Consumer<String> out) {
  /// The minimum cluster size. The tour's partition needs at least two nodes on each side.
  public static final int MIN_NODES = 4;

  /// The largest cluster for which the graph still shows the node buttons that the tour clicks.
  public static final int MAX_NODES = 12;

  private static final double WIDTH = 1280;
  private static final double HEIGHT = 800;
  private static final long SEED = 1;

  /// Plays the tour, exits JavaFX and returns whether all checks passed. One chapter is played for
  /// each counter type in `rules`. The remaining chapters are played only if `rules` lists every
  /// type. Call this method only once per process, and not on the JavaFX application thread.
  public boolean play(List<Rule> rules) throws IOException {
    return play(rules.getFirst(), (driver, window) -> playAll(rules, driver, window.viewModel()));
  }

  /// Plays only the [AppearanceChapter], with the same contract as [#play(List)].
  public boolean playAppearances() throws IOException {
    return play(
        Rule.PN,
        (driver, window) -> {
          new AppearanceChapter(
                  driver,
                  window.viewModel().appearance(),
                  FxThread.get(() -> window.stage().getScene().getRoot()))
              .play();
          record(window.viewModel());
        });
  }

  private interface Chapters {
    void play(TourDriver driver, LabWindow window) throws IOException;
  }

  private boolean play(Rule first, Chapters chapters) throws IOException {
    Screenshots.prepare(directory);
    if (recordingFile != null) {
      AtomicFile.checkDestination(recordingFile);
    }
    Platform.startup(() -> Platform.setImplicitExit(false));
    try (var viewModel = new LabViewModel(Cluster.start(cluster(first)), LabSettings.DEFAULT)) {
      var window = FxThread.get(() -> open(viewModel));
      var driver = new TourDriver(window, new Screenshots(window, directory), out);
      out.accept(TourDriver.Step.HEAD);
      try {
        chapters.play(driver, window);
        return driver.isAllAsExpected();
      } catch (FxThread.Failure e) {
        out.accept("The tour failed: " + e.getMessage());
        return false;
      } finally {
        FxThread.run(window::close);
      }
    } finally {
      Platform.exit();
    }
  }

  private void playAll(List<Rule> rules, TourDriver driver, LabViewModel viewModel)
      throws IOException {
    for (var rule : rules) {
      switch (rule.type()) {
        case PN -> new PnChapter(driver).play();
        case VERSIONED -> new VersionedChapter(driver).play();
        case CART, CUSTOM_COUNTER ->
            throw new IllegalArgumentException("the tour requires a built-in counter");
      }
      if (rule.equals(rules.getFirst())) {
        record(viewModel);
      }
    }
    if (rules.size() == Rule.COUNTERS.size()) {
      new DurabilityChapter(driver).play();
      new HistoryChapter(driver).play();
      new ComparisonChapter(driver, viewModel).play();
      new AnimationChapter(driver).play();
      new ScaleChapter(driver).play();
    }
  }

  private void record(LabViewModel viewModel) throws IOException {
    if (recordingFile != null) {
      var recording = FxThread.get(() -> viewModel.recordings().current());
      RecordingFile.write(recordingFile, recording, progress -> {});
    }
  }

  private static LabWindow open(LabViewModel viewModel) {
    var window = new LabWindow(new Stage(), viewModel);
    window.show(WIDTH, HEIGHT);
    return window;
  }

  private ClusterSettings cluster(Rule rule) {
    return new ClusterSettings(nodes, rule, Topology.MESH, PaceScale.LECTURE_NANOS, SEED)
        .withDiscovery(new DiscoveryChoice.Embedded(0));
  }
}
