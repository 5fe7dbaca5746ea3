package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javafx.scene.Scene;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.framework.junit5.ApplicationExtension;

/// Nothing on a real graph moves when the mode changes or a link is cut.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class SteadyLayoutTest {
  private static final String CARDS = ".card";
  private static final String MESSAGES = ".waiting-message";
  private static final double ARROWHEAD = 10;

  @ParameterizedTest
  @CsvSource({"5, PN, false", "5, PN, true", "2, OR_SET, true", "3, VERSIONED, false"})
  @Sweep.Sample(every = 2)
  void manualModeACutAndAStepBackMoveNothing(int nodes, Rule rule, boolean isProjector)
      throws IOException {
    var cluster = Cluster.start(ClusterSettings.of(nodes).withRule(rule));
    var model = onFx(() -> new LabViewModel(cluster, LabSettings.DEFAULT));
    try {
      var live = cluster.journal().latest();
      cluster.manual().setOn(true);
      Stream.of("n1", "n1", "n2").forEach(cluster.manual()::send);
      var sent = cluster.journal().latest();
      cluster.manual().deliver(sent.waiting().getFirst().frame());
      var received = cluster.journal().latest();
      for (var i = 2; i < nodes; i++) {
        var link = new Link("n" + i, "n" + nodes);
        cluster
            .linkEditor()
            .setFaults(Map.of(link, LinkFaults.SEVERED, link.reversed(), LinkFaults.SEVERED));
      }
      var split = cluster.journal().latest();

      for (var stage : Stages.WHOLE) {
        var graph = onFx(() -> graph(model, stage, isProjector));
        var cards = boxes(graph, live, CARDS);
        var messages = boxes(graph, sent, MESSAGES);
        assertThat(cards).hasSize(nodes);
        assertThat(messages).hasSize(3 * (nodes - 1));

        for (var moment : List.of(received, split, received, sent)) {
          assertThat(boxes(graph, moment, CARDS)).isEqualTo(cards);
          var shown = boxes(graph, moment, MESSAGES);
          var reopened = onFx(() -> graph(model, stage, isProjector));
          assertThat(boxes(reopened, moment, MESSAGES)).isEqualTo(shown);
          var cuts = onFx(() -> List.copyOf(reopened.links().marks().values()));
          shown.forEach((id, box) -> {
            var first = messages.get(id);
            // Only a message that would touch the mark of a cut makes way.
            if (first.grown(ARROWHEAD).overlapArea(cuts) == 0) {
              assertThat(box.center().distance(first.center())).isLessThan(1);
            }
            assertThat(box.overlapArea(cuts)).isZero();
          });
        }
      }
    } finally {
      onFx(() -> {
        model.close();
        return model;
      });
    }
  }

  private static GraphView graph(LabViewModel model, Box stage, boolean isProjector) {
    model.appearance().projectorProperty().set(isProjector);
    var graph = new GraphView(model);
    var scene = new Scene(graph, stage.width(), stage.height());
    for (var sheet : List.of("hearsay.css", "cards.css", "graph.css")) {
      var url = GraphView.class.getResource("/hearsay/assets/styles/" + sheet);
      scene.getStylesheets().add(url.toExternalForm());
    }
    return graph;
  }

  /// Shows a moment, and returns the bounds of the selected controls by their IDs.
  private static Map<String, Box> boxes(GraphView graph, ClusterSnapshot moment, String selector) {
    return onFx(() -> {
      graph.show(new ShownMoment(moment, moment, List.of(), false, true, moment.atNanos(), 0));
      graph.applyCss();
      graph.layout();
      var boxes = new TreeMap<String, Box>();
      for (var node : graph.lookupAll(selector)) {
        var size = node.getLayoutBounds();
        boxes.put(
            node.getId(),
            new Box(node.getLayoutX(), node.getLayoutY(), size.getWidth(), size.getHeight()));
      }
      return boxes;
    });
  }
}
