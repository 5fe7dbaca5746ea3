package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.PaneSizes;
import hearsay.ui.model.settings.StageView;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.stage.WindowEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The panes around the graph, by mouse and keyboard.
@Tag("long")
class PanesOnScreenTest {

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  @Test
  void aLectureHasNoPanes() {
    lab.until(() -> lab.isInside("#timeline") && lab.isInside("#rightPane"));

    lab.robot().type(KeyCode.L);

    lab.until(() -> !lab.isShown("#timeline") && !lab.isShown("#rightPane"));
  }

  @Test
  void keysShowAndHideThePanesAndThatIsRemembered() {
    lab.robot().type(KeyCode.I, KeyCode.T);
    lab.until(() -> !lab.isShown("#timeline") && !lab.isShown("#rightPane"));
    var remembered = lab.onFx(() -> lab.viewModel().settings().panes());
    assertThat(remembered.isRightShown() || remembered.isBottomShown()).isFalse();

    lab.robot().type(KeyCode.I, KeyCode.T);
    lab.until(() -> lab.isShown("#timeline") && lab.isShown("#rightPane"));
  }

  @Test
  void onlyTheChosenTabIsInTheWindow() {
    lab.click("#tab-traffic");
    lab.until(() -> lab.isShown("#trafficChart"));
    lab.click("#tab-values");
    lab.until(() -> lab.isShown("#valuesChart"));

    assertThat(lab.robot().lookup("#trafficChart").tryQuery()).isEmpty();
  }

  @Test
  void aSmallWindowLeavesTheGraphItsRoom() {
    for (var isProjector : List.of(false, true)) {
      lab.run(() -> {
        lab.viewModel().appearance().projectorProperty().set(isProjector);
        lab.stage().setWidth(800);
        lab.stage().setHeight(600);
      });
      var least = isProjector ? new Point2D(480, 200) : new Point2D(480, 320);

      lab.until(() -> {
        var graph = (Region) lab.node("#graph");
        return graph.getWidth() >= least.getX() && graph.getHeight() >= least.getY();
      });
      lab.until(() -> lab.isInside("#livePill") && lab.isInside("#scrubber"));
    }
  }

  @Test
  void aDividerIsMovedByKeys() {
    lab.until(() -> lab.isInside("#rightDivider"));
    var before = lab.viewModel().panes().rightWidthProperty().get();

    lab.run(() -> lab.node("#rightDivider").requestFocus());
    lab.robot().type(KeyCode.LEFT);

    lab.until(() -> lab.viewModel().panes().rightWidthProperty().get() > before);
  }

  @Test
  void dividersAreDraggedButNoPaneIsLostByIt() {
    lab.click("#tab-values");
    lab.until(() -> lab.isInside("#rightDivider") && lab.isInside("#bottomDivider"));
    var panes = lab.viewModel().panes();
    var height = lab.onFx(() -> ((Region) lab.node("#timeline")).getHeight());
    dragBy("#rightDivider", 60, 0);
    dragBy("#bottomDivider", 0, 40);
    assertThat(panes.rightWidthProperty().get())
        .isEqualTo(LabSettings.Panes.DEFAULT.rightWidth() - 60);
    assertThat(panes.bottomHeightProperty().get()).isEqualTo(height - 40);

    dragBy("#rightDivider", 300, 0);
    lab.until(() -> panes.rightWidthProperty().get() == PaneSizes.MIN_RIGHT_WIDTH);
    assertThat(lab.isInside("#rightPane")).isTrue();
    dragBy("#bottomDivider", 0, 300);
    lab.until(() -> panes.bottomHeightProperty().get() == PaneSizes.MIN_BOTTOM_HEIGHT);
    assertThat(lab.isInside("#scrubber")).isTrue();
  }

  @Test
  void whatAPartitionWouldCutIsDrawnOnceAndNotOnceForEachLink() {
    var drawn = new CopyOnWriteArrayList<Integer>();
    lab.run(() ->
        lab.viewModel()
            .links()
            .previewProperty()
            .subscribe((before, cut) -> drawn.add(cut.size())));

    lab.robot().clickOn("#partition");

    lab.until(() -> lab.node("#graph").lookupAll(".crossed-link").size() == 6);
    assertThat(drawn).containsOnly(12);
  }

  /// As an event: the headless platform gives a drag to what lies under the mouse, others to what
  /// was pressed.
  private void dragBy(String id, double x, double y) {
    lab.run(() -> {
      var bounds = lab.node(id).localToScene(lab.node(id).getLayoutBounds());
      var atX = bounds.getCenterX() + x;
      var atY = bounds.getCenterY() + y;
      lab.node(id).fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_DRAGGED, atX, atY));
    });
  }

  @Test
  void anInspectorWithoutRoomTakesItWhenItIsAskedForUntilEscape() {
    lab.run(() -> lab.stage().setWidth(800));
    lab.robot().type(KeyCode.P);
    lab.until(() -> !lab.isShown("#rightPane"));

    lab.robot().type(KeyCode.I);
    lab.until(() -> lab.isInside("#rightPane") && lab.isShown("#graph"));

    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown("#rightPane"));
  }

  @Test
  void aWindowWithUnsavedNotesStaysWhenItIsToldToCloseAndShowsItsQuestion() {
    lab.run(() -> lab.viewModel().timeline().bookmarkModel().put(1, "look here"));
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.DIAGRAM));
    lab.until(() -> !lab.isShown("#graph"));

    lab.run(() ->
        lab.stage().fireEvent(new WindowEvent(lab.stage(), WindowEvent.WINDOW_CLOSE_REQUEST)));

    lab.until(() -> lab.isInside("#keep"));
    assertThat(lab.onFx(() -> lab.stage().isShowing())).isTrue();
  }
}
