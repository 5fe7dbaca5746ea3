package hearsay.bench;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.LabWindow;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.stage.Stage;

/// The real window over real nodes: shown, left alone in Explore, and clicked once a second.
///
/// @param nodes of the cluster, at most a few in a small size
/// @param isInside whether the stage is Inside, with logs and a discovery server
record WindowProbe(int nodes, Rule rule, boolean isInside) implements Probe {
  /// After the last change rounds back off, to ten sync intervals at most; by then they have.
  static final Duration SETTLING = Duration.ofSeconds(12);

  /// So long that every click of a second a click is counted whole.
  private static final int CLICKS = 10;

  @Override
  public String name() {
    return "window-"
        + nodes
        + (rule.type().isCounter() ? "" : "-cart")
        + (isInside ? "-inside" : "");
  }

  @Override
  public void run(Effort effort, Marks marks) throws IOException, InterruptedException {
    var isQuick = effort.equals(Effort.QUICK);
    var size = isQuick ? Math.min(nodes, effort.nodes()) : nodes;
    var settings =
        new ClusterSettings(size, rule, Topology.MESH.grownTo(nodes), PaceScale.LECTURE_NANOS, 1);
    if (isInside) {
      settings = settings.withLog(true).withSomeDiscovery();
    }
    var started = new CompletableFuture<Void>();
    Platform.startup(() -> started.complete(null));
    started.join();
    var lab = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    var window = onScreen(() -> open(lab));
    var pictures = onScreen(() -> new Pictures(window.stage().getScene()));
    pictures.await(2);

    onScreen(() -> {
      lab.appearance().levelProperty().set(isInside ? DetailLevel.LECTURE : DetailLevel.EXPLORE);
      lab.appearance().stageProperty().set(isInside ? StageView.INSIDE : StageView.GRAPH);
      return lab;
    });
    rest(isQuick ? effort.span() : SETTLING);
    rest(effort.span());
    Play clicks =
        () -> {
          for (var click = 0; click < (isQuick ? 1 : CLICKS); click++) {
            var node = "n" + (click % size + 1);
            onScreen(() -> {
              lab.operations()
                  .operate(
                      node,
                      rule.type().isCounter() ? Operation.of(1) : new Operation.Add(Item.MILK));
              return node;
            });
            rest(isQuick ? effort.span() : Duration.ofSeconds(1));
          }
        };
    watch("clicked", pictures, marks, clicks);
    close(window, lab);
  }

  static void close(LabWindow window, LabViewModel lab) {
    onScreen(() -> {
      window.close();
      lab.close();
      return window;
    });
    Platform.exit();
  }

  static LabWindow open(LabViewModel lab) {
    var window = new LabWindow(new Stage(), lab);
    var size = LabSettings.DEFAULT.start().size();
    window.show(size.width(), size.height());
    return window;
  }

  interface Play {
    void run() throws InterruptedException;
  }

  /// Marks what one second of the play costs, and how many pictures it has.
  static void watch(String name, Pictures pictures, Marks marks, Play play)
      throws InterruptedException {
    var picturesBefore = pictures.count();
    var began = System.nanoTime();
    marks.mark(name + "-cpu", cpuDuring(ProcessHandle.current(), play));
    var seconds = (System.nanoTime() - began) / 1e9;
    marks.mark(name + "-pictures", (pictures.count() - picturesBefore) / seconds);
  }

  /// In milliseconds of processor time a second.
  static double cpuDuring(ProcessHandle process, Play play) throws InterruptedException {
    var before = cpu(process);
    var began = System.nanoTime();
    play.run();
    return cpu(process).minus(before).toMillis() / ((System.nanoTime() - began) / 1e9);
  }

  static Duration cpu(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow();
  }

  static void rest(Duration duration) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(duration.toMillis());
  }

  static <T> T onScreen(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, Platform::runLater).join();
  }

  /// Counts the toolkit's pulses without keeping it awake: what changed since the last one is in
  /// the next picture.
  static final class Pictures {
    private volatile long count;

    Pictures(Scene scene) {
      scene.addPostLayoutPulseListener(() -> count = count + 1);
    }

    long count() {
      return count;
    }

    void await(int more) throws InterruptedException {
      var until = count + more;
      while (count < until) {
        TimeUnit.MILLISECONDS.sleep(1);
      }
    }
  }
}
