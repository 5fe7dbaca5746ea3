package hearsay.bench;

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
import javafx.application.Platform;

/// Isolates a node, updates both sides and heals the partition, several times. The frames are
/// counted while the cards slide after each of the two steps, and in a partition at rest.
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
    var merges = new DoubleSummaryStatistics();
    for (var cycle = isQuick ? CYCLES - 1 : -WARM_UP; cycle < CYCLES; cycle++) {
      var split = rateAfter(() -> lab.links().isolate("n2"), frames);
      Platform.runLater(() -> lab.operations().operate("n1", Operation.of(1)));
      Platform.runLater(() -> lab.operations().operate("n2", Operation.of(1)));
      WindowProbe.rest(pause);
      var merge = rateAfter(lab.links()::healAll, frames);
      WindowProbe.rest(pause);
      if (cycle >= 0) {
        splits.accept(split);
        merges.accept(merge);
      }
    }
    marks.mark("split", splits.getAverage());
    marks.mark("merge", merges.getAverage());
    Platform.runLater(() -> lab.links().isolate("n2"));
    WindowProbe.rest(isQuick ? effort.span() : WindowProbe.SETTLING);
    WindowProbe.watch("standing", frames, marks, () -> WindowProbe.rest(pause));
    WindowProbe.close(window, lab);
  }

  private static double rateAfter(Runnable step, WindowProbe.Pictures frames)
      throws InterruptedException {
    long framesBefore = frames.count();
    long began = System.nanoTime();
    Platform.runLater(step);
    WindowProbe.rest(SLIDE);
    return (frames.count() - framesBefore) / ((System.nanoTime() - began) / 1e9);
  }
}
