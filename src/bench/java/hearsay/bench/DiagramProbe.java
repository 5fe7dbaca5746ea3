package hearsay.bench;

import static hearsay.bench.WindowProbe.onScreen;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.importer.RecordingLoader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.input.ScrollEvent;

/// Scrolls the maximised diagram of a trace on every pulse. Rounds with and without labels take
/// turns, and each scrolls on to events that it has not shown.
final class DiagramProbe implements Probe {
  private static final int NODES = 4;
  private static final int MESSAGES = 5_000;
  private static final double PIXELS_PER_PULSE = 20;

  @Override
  public String name() {
    return "diagram";
  }

  @Override
  public void run(Effort effort, Marks marks) throws IOException, InterruptedException {
    var session = trace(effort.equals(Effort.QUICK) ? 100 : MESSAGES);
    var started = new CompletableFuture<Void>();
    Platform.startup(() -> started.complete(null));
    started.join();
    var settings = new ClusterSettings(NODES, Rule.PN, Topology.MESH, 0, 1);
    var lab = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    var window = onScreen(() -> WindowProbe.open(lab));
    var scene = window.stage().getScene();
    var pictures = onScreen(() -> new WindowProbe.Pictures(scene));
    onScreen(() -> {
      lab.appearance().levelProperty().set(DetailLevel.EXPLORE);
      lab.recordings().show(session, "scrolling");
      return lab;
    });
    WindowProbe.rest(effort.span());
    onScreen(() -> {
      lab.appearance().stageProperty().set(StageView.DIAGRAM);
      lab.panes().rightProperty().set(false);
      lab.timeline().seekTo(session.journal().entry(session.journal().end() - 1));
      return lab;
    });
    WindowProbe.rest(effort.span());
    var scrolling = onScreen(() -> scroll(scene.lookup("#diagram")));
    var rates = new double[2];
    for (int round = -1; round < effort.restarts(); round++) { // the first round warms up
      for (int i = 0; i < rates.length; i++) {
        var labels = i == 0 ? EventLabels.NONE : EventLabels.VECTOR;
        Platform.runLater(() -> lab.panes().diagramLabelsProperty().set(labels));
        pictures.await(3);
        long before = pictures.count();
        long began = System.nanoTime();
        WindowProbe.rest(effort.span());
        pictures.await(1);
        var rate = (pictures.count() - before) * 1e9 / (System.nanoTime() - began);
        rates[i] += round < 0 ? 0 : rate / effort.restarts();
      }
    }
    marks.mark("plain", rates[0]);
    marks.mark("labelled", rates[1]);
    Platform.runLater(scrolling::stop);
    WindowProbe.close(window, lab);
  }

  private static AnimationTimer scroll(Node diagram) {
    var timer =
        new AnimationTimer() {
          @Override
          public void handle(long nanos) {
            diagram.fireEvent(
                new ScrollEvent(
                    ScrollEvent.SCROLL,
                    500,
                    300,
                    500,
                    300,
                    false,
                    false,
                    false,
                    false,
                    false,
                    false,
                    PIXELS_PER_PULSE,
                    0,
                    0,
                    0,
                    ScrollEvent.HorizontalTextScrollUnits.NONE,
                    0,
                    ScrollEvent.VerticalTextScrollUnits.NONE,
                    0,
                    0,
                    null));
          }
        };
    timer.start();
    return timer;
  }

  /// Returns a trace in which each message arrives after the next one is sent.
  private static Recording trace(int messages) throws IOException {
    var random = new Random(1);
    var text = new StringBuilder();
    var arrival = "";
    for (int id = 1; id <= messages; id++) {
      int from = 1 + random.nextInt(NODES);
      int to = 1 + (from + random.nextInt(NODES - 1)) % NODES;
      text.append("{'node':'n%d','event':'send','to':'n%d','id':%d}\n".formatted(from, to, id));
      text.append(arrival);
      arrival = "{'node':'n%d','event':'receive','from':'n%d','id':%d}\n".formatted(to, from, id);
    }
    try (var folder = DiskFolder.create()) {
      var file = folder.path("trace.jsonl");
      Files.writeString(file, (text + arrival).replace('\'', '"'));
      return RecordingLoader.read(file, _ -> {});
    } catch (RecordingException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
