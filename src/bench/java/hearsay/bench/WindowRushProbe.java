package hearsay.bench;

import static hearsay.bench.WindowProbe.onScreen;
import static hearsay.bench.WindowProbe.rest;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.application.Platform;

/// A thousand real nodes with a few links each in the window, in real time. All click at once
/// before anybody else has, and again when that is over; each round ends when the window shows its
/// sum on all.
final class WindowRushProbe implements Probe {
  private static final Duration LOOK = Duration.ofMillis(50);

  @Override
  public String name() {
    return "window-rush";
  }

  @Override
  public void run(Effort effort, Marks marks) throws IOException, InterruptedException {
    var settings = new ClusterSettings(effort.crowd(), Rule.PN, Topology.RANDOM, 0, 1);
    var started = new CompletableFuture<Void>();
    Platform.startup(() -> started.complete(null));
    started.join();
    var lab = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    var window = onScreen(() -> WindowProbe.open(lab));
    var pictures = onScreen(() -> new WindowProbe.Pictures(window.stage().getScene()));
    pictures.await(2);
    var total = 0L;
    for (var round : List.of("first", "second")) {
      rest(effort.span());
      var wanted = total += effort.crowd();
      marks.mark(round);
      WindowProbe.watch(round, pictures, marks, () -> clickAll(lab, wanted));
      marks.mark(round + "-seen");
    }
    marks.mark("resident", Footprint.residentOf(ProcessHandle.current().pid()));
    WindowProbe.close(window, lab);
  }

  private static void clickAll(LabViewModel lab, long wanted) throws InterruptedException {
    Platform.runLater(() -> {
      lab.operations().armAll(Operation.of(1));
      lab.operations().fireArmed();
    });
    var began = System.nanoTime();
    while (!onScreen(() -> isShownOnAll(lab, wanted))) {
      if (System.nanoTime() - began > 2 * Mesh.PATIENCE_NANOS) {
        throw new IllegalStateException("the window never showed %d on all".formatted(wanted));
      }
      rest(LOOK);
    }
  }

  private static boolean isShownOnAll(LabViewModel lab, long wanted) {
    return lab.snapshotProperty().get().nodes().values().stream()
        .allMatch(node -> node.state().asCounter().value().longValue() == wanted);
  }
}
