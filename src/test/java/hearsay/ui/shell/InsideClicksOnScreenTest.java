package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Clicks links and cards on the *Inside* stage.
@Tag("long")
class InsideClicksOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @BeforeEach
  void showInside() {
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.INSIDE));
    lab.until(() -> !graph().areCardsMoving() && !route(new Link("n1", "n2")).isStraight());
  }

  @Test
  void aClickCutsItsArcAndPlusUpdatesItsNode() {
    var cut = new HashSet<Link>();
    for (var link : List.of(new Link("n1", "n2"), new Link("n2", "n4"), new Link("n1", "n5"))) {
      var _ = lab.center("n1");
      lab.click(lab.onFx(() -> onScreen(link)));

      cut.addAll(List.of(link, link.reversed()));
      lab.until(() -> lab.severed().equals(cut));
    }

    lab.click(lab.onFx(() -> plus(lab.node("#node-n3"))));

    lab.until(() -> lab.values().equals(List.of(1L, 1L, 1L, 1L, 1L)));
    assertThat(lab.severed()).isEqualTo(cut);
  }

  @Test
  void aboveSevenNodesAClickOpensItsCardAndNoOtherMoves() throws IOException {
    for (int added = 0; added < 3; added++) {
      lab.viewModel().cluster().addNode();
    }
    lab.until(
        () -> lab.isShown("#node-n8") && lab.isShown("#opening-hint") && !graph().areCardsMoving());
    var before = lab.center("n1");

    lab.click(lab.center("n4"));
    lab.until(() -> lab.isShown("#inside-n4") && !lab.isShown("#opening-hint"));
    assertThat(lab.onFx(() -> graph().lookupAll(".card"))).hasSize(8);
    assertThat(lab.center("n1")).isEqualTo(before);

    lab.click(lab.onFx(() -> plus(lab.node("#node-n4"))));
    lab.until(() -> lab.values().get(3) == 1);

    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown("#inside-n4"));
  }

  private GraphView graph() {
    return (GraphView) lab.node("#graph");
  }

  private Route route(Link link) {
    return graph().links().lines().stream()
        .filter(line -> line.pair().equals(link))
        .findAny()
        .orElseThrow()
        .route();
  }

  private Point2D onScreen(Link link) {
    var top = route(link).at(0.5);
    return graph().localToScreen(top.x(), top.y());
  }

  private static Point2D plus(Node card) {
    var button = card.lookup(".plus");
    var bounds = button.localToScreen(button.getLayoutBounds());
    return new Point2D(bounds.getCenterX(), bounds.getCenterY());
  }
}
