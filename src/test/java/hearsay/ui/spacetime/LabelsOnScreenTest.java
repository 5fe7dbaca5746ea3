package hearsay.ui.spacetime;

import static hearsay.base.text.Wording.CLOCKS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.spacetime.EventLabels;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.LabOnScreen;
import hearsay.ui.spacetime.layout.DiagramFrame;
import java.util.Objects;
import javafx.scene.control.MenuButton;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class LabelsOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  private DiagramFrame frame() {
    return Objects.requireNonNull(((DiagramPane) lab.node("#diagram")).shown());
  }

  @Test
  void projectorModeMakesNothingInTheDiagramSmaller() {
    var appearance = lab.viewModel().appearance();
    lab.increment();
    lab.run(() -> appearance.levelProperty().set(DetailLevel.LECTURE));
    lab.run(() -> appearance.stageProperty().set(StageView.DIAGRAM));
    var usual = laidOutFrame();

    lab.run(() -> appearance.projectorProperty().set(true));
    var projected = laidOutFrame();

    assertThat(projected.plot().em()).isGreaterThanOrEqualTo(usual.plot().em());
    assertThat(projected.lanes().pitch()).isGreaterThanOrEqualTo(usual.lanes().pitch());
  }

  private DiagramFrame laidOutFrame() {
    lab.until(() -> {
      var root = lab.stage().getScene().getRoot();
      root.applyCss();
      root.layout();
      var pane = (DiagramPane) lab.node("#diagram");
      return pane.shown() != null && frame().plot().height() == pane.getHeight();
    });
    return lab.onFx(this::frame);
  }

  @Test
  void theMenuLabelsEveryEventAndAClickExplainsOne() throws Exception {
    var session = Figures.record(Rule.PN, Figures.NINE_MESSAGES);
    var model = lab.viewModel();
    lab.run(() -> model.recordings().show(session, "story"));
    var journal = session.journal();
    lab.run(() -> model.timeline().seekTo(journal.entry(journal.end() - 1)));
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.DIAGRAM));
    lab.run(() -> model.panes().rightProperty().set(false));
    lab.until(() -> lab.isShown("#diagramLabels"));

    lab.run(() ->
        ((MenuButton) lab.node("#diagramLabels"))
            .getItems()
            .get(EventLabels.VECTOR.ordinal())
            .fire());
    lab.until(() ->
        lab.isShown("#clockHeadline")
            && frame().plot().height() == lab.node("#diagram").getLayoutBounds().getHeight()
            && Figures.eventLabels(frame()).size() == 18);
    var receive = lab.onFx(() -> frame().events().get(2));
    lab.click(lab.onFx(() -> lab.node("#diagram").localToScreen(receive.x(), receive.y())));

    lab.until(() -> lab.text("#clockHeadline").endsWith("(1, 1, 0, 0)"));
    assertThat(lab.text("#clockHeadline")).startsWith(CLOCKS.text("clock.receives", "n2", "m1"));
    var view = (SpaceTimeView) lab.node("#spaceTimeView");
    assertThat(lab.onFx(view::visibleRange).options().labels().kind())
        .isEqualTo(EventLabels.VECTOR);
  }
}
