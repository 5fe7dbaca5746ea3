package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.setup.ComparisonVariant;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The three views of the stage.
@Tag("long")
class StageOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void eachViewShowsItsPicturesAndTheMessageBarButNoPane() {
    assertThat(lab.robot().lookup("#diagram").tryQuery()).isEmpty();

    for (var view : List.of(StageView.DIAGRAM, StageView.BOTH, StageView.GRAPH)) {
      show(view);
      lab.until(() ->
          lab.isInside("#graph") == view.hasGraph()
              && lab.isInside("#diagram") == view.hasDiagram()
              && lab.isInside("#words"));
      assertThat(lab.isShown("#timeline") || lab.isShown("#rightPane")).isFalse();
    }
  }

  @Test
  void theFocusFollowsTheView() {
    var scene = lab.stage().getScene();
    lab.run(() -> lab.node("#graph").requestFocus());

    show(StageView.DIAGRAM);
    lab.until(() -> lab.node("#diagram").equals(scene.getFocusOwner()));
    show(StageView.GRAPH);
    lab.until(() -> lab.node("#graph").equals(scene.getFocusOwner()));
  }

  @Test
  void aHiddenGraphRestsAndThenCatchesUp() {
    lab.until(() -> lab.text("#value-n5").equals("0"));
    show(StageView.DIAGRAM);
    lab.increment();
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 1L, 1L, 1L)));
    assertThat(lab.onFx(lab::shownValues)).containsOnly("0");

    show(StageView.BOTH);
    lab.until(() -> lab.shownValues().stream().allMatch("1"::equals));

    show(StageView.DIAGRAM);
    startOver(Rule.OR_SET);
    lab.run(() -> lab.viewModel().selection().selectedNodeProperty().set("n1"));
    show(StageView.GRAPH);
    lab.until(() -> lab.isShown("#node-n3") && !lab.isShown("#node-n5"));
  }

  @Test
  void aComparisonShowsTheSameViewAndLabelsOnBothSides() {
    var model = lab.viewModel();
    show(StageView.DIAGRAM);
    lab.run(() -> model.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    lab.until(() -> lab.isShown("#twin #diagram") && !lab.isShown("#twin #graph"));

    lab.run(() -> model.panes().diagramLabelsProperty().set(EventLabels.VECTOR));
    lab.run(() -> model.appearance().allMessagesProperty().set(true));

    assertThat(lab.text("#twin #diagramLabels")).isEqualTo(lab.text("#diagramLabels"));
    assertThat(((ToggleButton) lab.node("#twin #diagramAll")).isSelected()).isTrue();
  }

  @Test
  void anOpenQuestionHidesTheDiagramInItsPlace() {
    var model = lab.viewModel();
    var lesson = LessonLibrary.open().find("dead-link", 1).orElseThrow().lesson().orElseThrow();
    show(StageView.BOTH);
    lab.run(() -> model.lessons().opener().start(lesson));
    lab.until(
        () -> model.presentation().hides(Concealed.CONCLUSIONS) && !lab.isShown(".diagram-area"));

    show(StageView.BOTH);
    lab.until(() -> lab.isShown("#diagramHiddenByQuestion"));
    assertThat(lab.isShown("#diagram")).isFalse();

    lab.run(model.lessons()::close);
    lab.until(() -> lab.isShown("#diagram"));
  }

  @Test
  void theControlsFitOneRowBesideTheGraphInGerman() {
    var model = lab.viewModel();
    lab.increment();
    lab.run(() -> {
      lab.stage().setWidth(1000);
      lab.stage().setHeight(700);
      model.appearance().setLanguage("de");
      model.appearance().projectorProperty().set(true);
      model.panes().diagramLabelsProperty().set(EventLabels.DETAIL);
      model.selection().showCausality(lab.now().position() - 1);
    });
    show(StageView.BOTH);

    lab.until(() -> lab.isInside("#diagramLightsOff") && lab.isInside("#diagramMore"));
    var row = (Region) lab.node(".diagram-controls");
    assertThat(row.getWidth()).isEqualTo(500);
    assertThat(lab.onFx(() -> List.copyOf(row.getChildrenUnmodifiable())))
        .filteredOn(it -> it.isVisible() && it instanceof Labeled)
        .allMatch(it -> it.getLayoutBounds().getWidth() >= it.prefWidth(-1))
        .allMatch(it -> it.getLayoutX() + it.getLayoutBounds().getWidth() <= row.getWidth());
  }

  @Test
  void startingOverTurnsEmptyBoxesOff() {
    var labels = lab.viewModel().panes().diagramLabelsProperty();
    show(StageView.DIAGRAM);
    lab.run(() -> labels.set(EventLabels.BOXES));
    lab.increment();

    startOver(Rule.VERSIONED);

    assertThat(lab.onFx(labels::get)).isEqualTo(EventLabels.NONE);
  }

  @Test
  void aTraceShowsItsDiagramUntilItCloses() {
    var sessions = lab.viewModel().recordings();
    var trace =
        Path.of("src/test/resources/hearsay/journal/importer/traces/two-phase-commit.jsonl");

    lab.run(() -> sessions.open(trace));
    lab.until(() -> lab.isShown("#diagram") && !lab.isShown("#graph"));

    lab.run(sessions::close);
    lab.until(() -> lab.isShown("#graph") && !lab.isShown("#diagram"));
  }

  @Test
  void resetAllShowsTheGraphAlone() {
    var appearance = lab.viewModel().appearance();
    lab.run(() -> appearance.levelProperty().set(DetailLevel.EXPLORE));
    show(StageView.DIAGRAM);

    lab.run(() -> lab.viewModel().run().resetAll());

    lab.until(() -> lab.isShown("#graph") && !lab.isShown("#diagram"));
  }

  private void show(StageView view) {
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(view));
  }

  private void startOver(Rule rule) {
    lab.run(() -> lab.viewModel().choice().startOver(rule));
    lab.until(() -> lab.now().rule().equals(rule) && !lab.viewModel().isBusy());
  }
}
