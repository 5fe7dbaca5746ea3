package hearsay.bench;

import static java.util.stream.Collectors.toSet;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javafx.application.Platform;

/// Splits the nodes into halves, updates both and heals the partition, several times. The frames
/// are counted while the cards slide apart and together, during a whole heal, and in a partition at
/// rest.
record PartitionProbe(int nodes) implements Probe {
  private static final Duration SLIDE = Duration.ofMillis(500);
  private static final Duration HOP = Duration.ofNanos(PaceScale.LECTURE_NANOS);

  /// The first cycles are not measured, because they run code that is not compiled yet.
  private static final int WARM_UP = 2;

  private static final int CYCLES = 6;

  @Override
  public String name() {
    return "window-partition-" + nodes;
  }

  @Override
  public void run(Effort effort, Marks marks) throws IOException, InterruptedException {
    var isQuick = effort.equals(Effort.QUICK);
    var settings = new ClusterSettings(nodes, Rule.PN, Topology.MESH, HOP.toNanos(), 1);
    var started = new CompletableFuture<Void>();
    Platform.startup(() -> started.complete(null));
    started.join();
    var lab = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    var window = WindowProbe.onScreen(() -> WindowProbe.open(lab));
    var frames = WindowProbe.onScreen(() -> new WindowProbe.Pictures(window.stage().getScene()));
    frames.await(2);
    var pause = isQuick ? effort.span() : HOP.multipliedBy(3);
    var splits = new DoubleSummaryStatistics();
    var heals = new DoubleSummaryStatistics();
    var merges = new DoubleSummaryStatistics();
    var half = IntStream.rangeClosed(1, nodes / 2).mapToObj(i -> "n" + i).collect(toSet());
    var table = WindowProbe.onScreen(() -> window.stage().getScene().lookup("#merge"));
    for (var cycle = isQuick ? CYCLES - 1 : -WARM_UP; cycle < CYCLES; cycle++) {
      var split = rate(() -> lab.links().makeSide(half), SLIDE, frames);
      Platform.runLater(() -> lab.operations().operate("n1", Operation.of(1)));
      Platform.runLater(() -> lab.operations().operate("n" + nodes, Operation.of(1)));
      WindowProbe.rest(pause);
      var sliding = new CompletableFuture<Double>();
      var watch =
          WindowProbe.onScreen(
              () -> table.visibleProperty().subscribe(() -> slide(frames, sliding)));
      var heal = rate(lab.links()::healAll, isQuick ? SLIDE : HOP.multipliedBy(2), frames);
      var merge = sliding.orTimeout(1, TimeUnit.MINUTES).join();
      Platform.runLater(watch::unsubscribe);
      WindowProbe.rest(pause);
      if (cycle >= 0) {
        splits.accept(split);
        heals.accept(heal);
        merges.accept(merge);
      }
    }
    marks.mark("split", splits.getAverage());
    marks.mark("heal", heals.getAverage());
    marks.mark("merge", merges.getAverage());
    Platform.runLater(() -> lab.links().makeSide(half));
    WindowProbe.rest(isQuick ? effort.span() : WindowProbe.SETTLING);
    WindowProbe.watch("standing", frames, marks, () -> WindowProbe.rest(pause));
    WindowProbe.close(window, lab);
  }

  /// Counts the frames of a slide that is beginning.
  private static void slide(WindowProbe.Pictures frames, CompletableFuture<Double> rate) {
    long before = frames.count();
    long began = System.nanoTime();
    CompletableFuture.delayedExecutor(SLIDE.toMillis(), TimeUnit.MILLISECONDS)
        .execute(
            () -> rate.complete((frames.count() - before) / ((System.nanoTime() - began) / 1e9)));
  }

  private static double rate(Runnable step, Duration span, WindowProbe.Pictures frames)
      throws InterruptedException {
    long framesBefore = frames.count();
    long began = System.nanoTime();
    Platform.runLater(step);
    WindowProbe.rest(span);
    return (frames.count() - framesBefore) / ((System.nanoTime() - began) / 1e9);
  }
}
