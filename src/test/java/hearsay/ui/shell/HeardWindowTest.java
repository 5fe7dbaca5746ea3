package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CHART;
import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.EVENT_TEXT;
import static hearsay.base.text.Wording.GRAPH;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What a screen reader is told of whatever the keyboard reaches.
@Tag("long")
class HeardWindowTest {
  @RegisterExtension
  final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  @Test
  void whateverTakesTheFocusSaysWhatItIsAndHowItIsCalled() {
    lab.fillScreen();
    lab.run(() -> {
      lab.viewModel().appearance().stageProperty().set(StageView.BOTH);
      lab.viewModel().panes().rightProperty().set(true);
      lab.viewModel().panes().bottomProperty().set(true);
    });
    var nameless = new TreeSet<String>();

    for (var tab : List.of("values", "traffic", "events", "inspector", "faults")) {
      lab.click("#tab-" + tab);
      lab.run(() -> look(lab.stage().getScene().getRoot(), tab, nameless));
    }
    lab.run(lab.viewModel().lessons()::choose);
    lab.until(() -> lab.isShown("#studyMore"));
    lab.run(() -> look(lab.stage().getScene().getRoot(), "lessons", nameless));
    lab.robot().type(KeyCode.F1);
    lab.run(() -> look(lab.stage().getScene().getRoot(), "help", nameless));

    assertThat(nameless).isEmpty();
  }

  @Test
  void whoWalksByArrowsHearsWhatEachNodeSaysAndWhereItsLinksLead() {
    var heard = new CopyOnWriteArrayList<String>();
    lab.run(() -> lab.viewModel().links().isolate("n2"));
    lab.until(() -> lab.severed().size() == 8);
    lab.run(() -> SpokenFeedback.install(lab.window(), heard::add));

    lab.robot().type(KeyCode.RIGHT);

    lab.until(() ->
        heard.stream()
            .filter(line ->
                line.matches(
                    GRAPH.pattern("plus", "n1")
                        + "\\. n1: "
                        + GRAPH.pattern("spoken", 0, ANY, ANY)
                        + ".*"))
            .anyMatch(line ->
                line.endsWith(
                    GRAPH.text("heard.linked", EVENT.text("list.and", "n3, n4", "n5"))
                        + ", "
                        + GRAPH.text("heard.cut", "n2"))));
    lab.robot().type(KeyCode.ENTER);
    lab.until(() ->
        heard.stream()
            .anyMatch(line -> line.contains(EVENT_TEXT.text("operation.counted", "n1", "+1", 1))));
  }

  @Test
  void chartAndDiagramAreWalkedByArrowsAndSayWhereOneIs() {
    var heard = new CopyOnWriteArrayList<String>();
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.BOTH));
    lab.click("#plus-n1");
    lab.untilWords(VERDICT.text("converged", 1));
    lab.run(() -> SpokenFeedback.install(lab.window(), heard::add));

    lab.run(() -> lab.node("#diagram").requestFocus());
    lab.robot().type(KeyCode.LEFT);
    lab.until(() -> heard.stream().anyMatch(line -> line.matches(".*n\\d.* · \\d:.*")));

    lab.click("#tab-values");
    lab.until(() -> lab.node("#valuesChart > ChartPane").getAccessibleText() != null);
    lab.run(() -> lab.node("#valuesChart > ChartPane").requestFocus());
    lab.robot().type(KeyCode.DOWN);
    lab.until(() ->
        heard.stream().anyMatch(line -> line.matches(CHART.pattern("values.shows", "n" + ANY, 1))));
    lab.robot().type(KeyCode.LEFT);
    lab.until(() -> !lab.viewModel().timeline().isLive());
    lab.robot().type(KeyCode.LEFT);
    lab.run(() -> lab.viewModel().selection().selectionProperty().set(Selection.NONE));
    lab.run(() -> lab.viewModel().selection().selectedNodeProperty().set(""));
    lab.until(() ->
        lab.node("#valuesChart > ChartPane")
            .getAccessibleText()
            .matches(CHART.pattern("values.spoken", 5, 0, 1, ANY)));
  }

  @Test
  void thatAllAgreeIsHeard() {
    var heard = new CopyOnWriteArrayList<String>();
    lab.run(() -> SpokenFeedback.install(lab.window(), heard::add));

    lab.click("#plus-n1");

    lab.until(() -> heard.contains(VERDICT.text("converged", 1)));
  }

  private static void look(Node node, String where, TreeSet<String> nameless) {
    if (!node.isVisible()) {
      return;
    }
    if (node.getParent() == null) {
      node.applyCss(); // a new control has its parts only once it has a skin
    }
    if (node.isFocusTraversable()) {
      var role = node.queryAccessibleAttribute(AccessibleAttribute.ROLE);
      if (role == null || role == AccessibleRole.NODE || SpokenFeedback.name(node).isBlank()) {
        nameless.add("%s: %s %s".formatted(where, role, node));
      }
    }
    if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(child -> look(child, where, nameless));
    }
  }
}
