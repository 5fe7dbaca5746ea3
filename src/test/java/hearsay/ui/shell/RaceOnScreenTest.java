package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Topology;
import hearsay.ui.model.race.RaceResult;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ComparisonVariant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class RaceOnScreenTest {
  private static final int NODES = 100;

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(NODES, Rule.PN, Topology.MESH, 0, 1)
              .withGossipMode(GossipMode.of(GossipStyle.PUSH)),
          DetailLevel.LECTURE);

  @BeforeEach
  void race() {
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    lab.run(() -> lab.viewModel().choice().askFor(ComparisonVariant.of(GossipStyle.PULL)));
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> result().isPresent() && lab.isShown("#captionAction"));
  }

  @Test
  void winnerIsTheLargestTextAboveEqualLayoutsAndOneClickStartsTheNextRace() {
    var result = lab.onFx(this::result).orElseThrow();
    lab.until(() -> largestText().equals(result.heading(result.right())));
    assertThat(lab.onFx(() -> places(graphs().getFirst())))
        .hasSize(NODES)
        .isEqualTo(lab.onFx(() -> places(graphs().getLast())));

    lab.click("#captionAction");

    lab.until(() -> result().filter(it -> !it.equals(result)).isPresent());
  }

  @Test
  void noNoteOnHiddenLinksTakesTheRoomOfTheLegend() {
    lab.until(() -> lab.isShown(".legend-fill"));

    assertThat(lab.onFx(() -> lab.isShown("#links-shown"))).isFalse();
  }

  private Optional<RaceResult> result() {
    return lab.viewModel().races().resultProperty().get();
  }

  private List<Node> graphs() {
    return lab.stage().getScene().getRoot().lookupAll(".graph").stream()
        .sorted(Comparator.comparingDouble(it -> it.localToScene(0, 0).getX()))
        .toList();
  }

  private static List<Point2D> places(Node graph) {
    return graph.lookupAll(".card").stream()
        .sorted(Comparator.comparing(Node::getId))
        .map(it -> new Point2D(it.getLayoutX(), it.getLayoutY()))
        .toList();
  }

  private String largestText() {
    return lab.stage().getScene().getRoot().lookupAll(".text").stream()
        .map(Text.class::cast)
        .max(Comparator.comparingDouble(it -> it.getFont().getSize()))
        .orElseThrow()
        .getText();
  }
}
