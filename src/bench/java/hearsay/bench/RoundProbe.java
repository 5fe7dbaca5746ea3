package hearsay.bench;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import javafx.application.Platform;

/// Spreads one update over a mesh of real nodes by push–pull, one round per *Next*. No style moves
/// more messages. The window opens the Gossip panel by itself.
record RoundProbe() implements Probe {
  static final int NODES = 100;

  private static final Duration POLL = Duration.ofMillis(20);

  @Override
  public String name() {
    return "window-rounds";
  }

  @Override
  public void run(Effort effort, Marks marks) throws IOException, InterruptedException {
    var hopNanos = Math.min(PaceScale.LECTURE_NANOS, effort.span().toNanos());
    var nodes = effort.equals(Effort.QUICK) ? effort.nodes() : NODES;
    var cluster =
        Cluster.start(
            new ClusterSettings(nodes, Rule.PN, Topology.MESH, hopNanos, 1)
                .withGossipMode(GossipMode.of(GossipStyle.PUSH_PULL))
                .withManual(true));
    var started = new CompletableFuture<Void>();
    Platform.startup(() -> started.complete(null));
    started.join();
    var lab = new LabViewModel(cluster, LabSettings.DEFAULT);
    var window = WindowProbe.onScreen(() -> WindowProbe.open(lab));
    var frames = WindowProbe.onScreen(() -> new WindowProbe.Pictures(window.stage().getScene()));
    Platform.runLater(() -> lab.operations().operate("n1", Operation.of(1)));
    await(lab, shown -> !shown.isAgreed());
    WindowProbe.rest(effort.span());

    var rates = new DoubleSummaryStatistics();
    WindowProbe.watch(
        "rounds",
        frames,
        marks,
        () -> {
          while (!shown(lab).isAgreed()) {
            rates.accept(playRound(lab, frames));
          }
        });
    marks.mark("slowest-round", rates.getMin());
    marks.mark("heap-mib", Runtime.getRuntime().totalMemory() / (1024.0 * 1024));
    WindowProbe.close(window, lab);
  }

  /// Returns the frames per second from the press until the window shows the round's end.
  private static double playRound(LabViewModel lab, WindowProbe.Pictures frames)
      throws InterruptedException {
    int previous = shown(lab).rounds().round();
    long framesBefore = frames.count();
    long began = System.nanoTime();
    Platform.runLater(lab.steps()::next);
    await(lab, shown -> shown.rounds().round() > previous && !shown.rounds().isOpen());
    return (frames.count() - framesBefore) / ((System.nanoTime() - began) / 1e9);
  }

  private static void await(LabViewModel lab, Predicate<ClusterSnapshot> condition)
      throws InterruptedException {
    while (!condition.test(shown(lab))) {
      WindowProbe.rest(POLL);
    }
  }

  private static ClusterSnapshot shown(LabViewModel lab) {
    return WindowProbe.onScreen(lab.snapshotProperty()::get);
  }
}
