package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// So many nodes that most are only painted: for mouse and keyboard each is a card all the same.
@Tag("long")
class CrowdOnScreenTest {
  private static final int NODES = 120;

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(NODES, Rule.PN, Topology.RANDOM, 0, 1), DetailLevel.LECTURE);

  @BeforeEach
  void waitForTheCrowd() {
    lab.until(() -> lab.isShown("#node-n1"));
  }

  @Test
  void aPaintedNodeIsOpenedByAClickAndCounts() {
    var disc = discOf("n77");
    assertThat(lab.robot().lookup(".card").queryAll()).hasSizeLessThan(10);

    lab.click(disc);
    lab.until(() -> lab.isShown("#plus-n77"));
    lab.click("#plus-n77");

    lab.until(() -> lab.now().isAgreed() && lab.now().operations().value().signum() > 0);
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void allAreArmedByOneKeyStayPaintedAndCountTogether() {
    lab.robot().push(KeyCode.CONTROL, KeyCode.A);
    lab.until(() -> lab.viewModel().operations().armed().size() == NODES);
    assertThat(lab.robot().lookup(".card").queryAll()).hasSizeLessThan(10);

    lab.robot().type(KeyCode.ENTER);

    lab.until(() -> lab.now().isAgreed() && lab.now().operations().value().intValue() == NODES);
  }

  @Test
  void anOpenCardIsClosedByEscapeAndByAClickThatCutsNoLink() {
    lab.click(lab.center("n1"));
    lab.until(() -> lab.isShown("#plus-n1"));
    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown("#plus-n1"));

    lab.click(lab.center("n1"));
    lab.until(() -> lab.isShown("#plus-n1"));
    // Where it can't lie: the card opens beside its disc.
    var graph =
        lab.onFx(() -> lab.node("#graph").localToScreen(lab.node("#graph").getLayoutBounds()));
    var part = lab.onFx(this::places).get("n1") < 0.5 ? 0.85 : 0.15;
    for (var y = graph.getCenterY(); lab.onFx(() -> lab.isShown("#plus-n1")); y += 9) {
      var at = new Point2D(graph.getMinX() + part * graph.getWidth(), y);
      lab.robot().moveTo(at);
      if (!lab.onFx(
          () -> lab.robot().lookup(".card").match(Node::isHover).tryQuery().isPresent())) {
        lab.click(at);
      }
    }

    lab.until(() -> !lab.viewModel().isBusy());
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void theMenuOfADiscHasTheTextOfAllMenus() {
    lab.run(() -> lab.node("#open-n1").requestFocus());

    lab.robot().type(KeyCode.CONTEXT_MENU);

    lab.until(() -> LabOnScreen.item(GRAPH.text("menu.crash", "n1")).isPresent());
    var label = lab.robot().lookup(GRAPH.text("menu.crash", "n1")).queryLabeled();
    assertThat(label.getFont().getSize()).isGreaterThanOrEqualTo(15);
  }

  @Test
  void aPressFromNowhereMeansThePaintedNodeAndNoLinkBehindIt() {
    var disc = discOf("n77");

    lab.run(() -> {
      var graph = lab.node("#graph");
      var at = graph.localToScene(graph.screenToLocal(disc));
      graph.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_PRESSED, at.getX(), at.getY()));
      graph.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_RELEASED, at.getX(), at.getY()));
    });

    lab.until(() -> lab.viewModel().selection().selectedNodeProperty().get().equals("n77"));
    lab.until(() -> !lab.viewModel().isBusy());
    assertThat(lab.severed()).isEmpty();
  }

  @Test
  void arrowKeysWalkThroughPaintedNodes() {
    lab.run(() -> lab.node("#open-n1").requestFocus());
    var fromLeft = lab.onFx(this::places);
    var key = fromLeft.get("n1") < 0.5 ? KeyCode.RIGHT : KeyCode.LEFT;
    var selected = lab.viewModel().selection().selectedNodeProperty();

    var last = "n1";
    for (var step = 0; step < 3; step++) {
      var before = last;
      lab.robot().type(key);
      lab.until(() -> !selected.get().isEmpty() && !selected.get().equals(before));
      last = selected.get();
      assertThat(lab.node("#node-" + last).isFocusWithin()).isTrue();
    }
  }

  @Test
  void whomTheStoryNamesOrSomebodySelectsHasANameTag() {
    assertThat(lab.robot().lookup(".name-tag").queryAll()).isEmpty();

    lab.run(() -> lab.viewModel().operations().operate("n77", 1));
    lab.until(() -> lab.isShown("#tag-n77"));
    select("n5");
    lab.until(() -> lab.isShown("#tag-n5"));

    lab.run(() -> lab.viewModel().run().startOver());
    lab.until(() -> !lab.isShown("#tag-n77"));
  }

  @Test
  void whyShowsWhereTheOneStandsThatHasNotHeard() {
    lab.run(() -> lab.viewModel().links().isolate("n42"));
    lab.untilSnapshot(now -> now.groups().size() == 2);
    lab.run(() -> lab.viewModel().operations().operate("n77", 1));
    lab.until(() -> lab.isShown("#tag-n77"));

    lab.click("#why");

    lab.until(() -> lab.isShown("#tag-n42"));
  }

  @Test
  void theTreeOfAClickIsDrawnThoughNothingElseChangesThePicture() {
    // Or the nodes would take their places along it, for which all is drawn anew.
    lab.run(() -> lab.viewModel().positions().put("n1", new double[] {0.5, 0.5}));
    lab.run(() -> lab.viewModel().selection().treeShownProperty().set(true));

    lab.run(() -> lab.viewModel().operations().operate("n77", 1));

    lab.until(() ->
        lab.robot().lookup(".note").queryAllAs(Label.class).stream()
            .anyMatch(note ->
                note.getText()
                    .matches(".*" + GRAPH.pattern("links.tree", ANY, ANY, "n77") + ".*")));
  }

  /// Where a node is that is only painted: it is a control for as long as it is selected.
  private Point2D discOf(String node) {
    select(node);
    var disc = lab.center(node);
    select("");
    lab.until(() -> !lab.isShown("#node-" + node));
    return disc;
  }

  private void select(String node) {
    lab.run(() -> lab.viewModel().selection().selectedNodeProperty().set(node));
    lab.until(() -> node.isEmpty() || lab.isShown("#node-" + node));
  }

  private Map<String, Double> places() {
    return ((GraphView) lab.node("#graph"))
        .places().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, at -> at.getValue().x()));
  }

  @Test
  void theHalvesAreThoseThatAreSeenWhenTheyAreChosenAndNotWhenTheMenuOpened() {
    var leftmost = lab.onFx(() -> lab.viewModel().partitions().leftToRight().subList(0, 2));
    lab.click("#partition");
    lab.until(() -> lab.isShown("#halves"));
    lab.run(() -> lab.viewModel().positions().put(leftmost.getFirst(), new double[] {0.95, 0.5}));
    lab.until(() -> places().get(leftmost.getFirst()) > 0.9);

    lab.click("#halves");

    lab.until(() -> !lab.viewModel().isBusy() && lab.now().groups().size() > 1);
    assertThat(lab.now().groups()).noneMatch(group -> group.members().containsAll(leftmost));
  }
}
