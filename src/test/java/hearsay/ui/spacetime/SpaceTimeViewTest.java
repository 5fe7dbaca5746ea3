package hearsay.ui.spacetime;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.EVENTS;
import static hearsay.base.text.Wording.SPACETIME;
import static hearsay.ui.OnFx.LIMIT;
import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.RowOrder;
import hearsay.journal.event.Topology;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.Untranslated;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLabel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(ApplicationExtension.class)
@Tag("long")
class SpaceTimeViewTest {
  private final FxRobot robot = new FxRobot();
  private LabViewModel model;
  private SpaceTimeView view;
  private AnimationTimer timer;

  @Start
  void show(Stage stage) throws IOException {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);
    model = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
    view =
        new SpaceTimeView(
            model.selection(),
            model.timeline(),
            model.pulses(),
            model.appearance(),
            model.diagram(),
            model.presentation(),
            model.lessons().boxes().openProperty());
    timer =
        new AnimationTimer() {
          @Override
          public void handle(long nanos) {
            model.pulse(nanos);
          }
        };
    timer.start();
    stage.setX(0);
    stage.setY(0);
    stage.setScene(new Scene(view, 900, 250));
    stage.show();
  }

  @AfterEach
  void close() {
    WaitForAsyncUtils.waitForAsyncFx(
        LIMIT.toMillis(),
        () -> {
          CurrentLanguage.set(Locale.ENGLISH);
          timer.stop();
          model.close();
        });
  }

  private DiagramPane diagram() {
    return (DiagramPane) view.lookup("#diagram");
  }

  private boolean shows(Arrow.Outcome fate) {
    var frame = diagram().shown();
    return frame != null && frame.arrows().stream().anyMatch(arrow -> arrow.outcome() == fate);
  }

  private void click() {
    Platform.runLater(() -> model.operations().operate("n1", 1));
    until(() -> shows(Arrow.Outcome.CHANGED));
  }

  /// Where a mark of an operation is on the screen.
  private Point2D operation() {
    return onFx(() -> {
      var marks = diagram().shown().marks();
      var mark =
          marks.stream()
              .filter(shape -> shape.mark().kind() == NodeMark.Kind.OPERATION)
              .findFirst()
              .orElseThrow();
      return diagram().localToScreen(mark.x(), mark.y());
    });
  }

  @Test
  void anOperationAndItsFramesAreDrawnWhileTheyHappen() {
    click();

    assertThat(onFx(() -> diagram().shown().labels().stream().map(DiagramLabel::text).toList()))
        .contains("n1", "n2", "n3", "+1");
  }

  @Test
  void anotherLanguageIsSpokenAtOnceWhateverStandsThereAlready() {
    var paused = EVENTS.text("paused");
    click();
    Platform.runLater(model.pace()::togglePause);
    until(() -> painted().contains(paused));

    Platform.runLater(() -> CurrentLanguage.set(Language.PSEUDO));

    until(() -> painted().stream().anyMatch(text -> text.startsWith("[")));
    assertThat(painted()).doesNotContain(paused);
    assertThat(onFx(() -> Untranslated.in(view))).isEmpty();
  }

  private List<String> painted() {
    return onFx(() -> diagram().shown().labels().stream().map(DiagramLabel::text).toList());
  }

  @Test
  void aClickOnAnOperationSelectsItForAllViews() {
    click();

    robot.clickOn(operation());

    until(() -> model.selection().selectionProperty().get() instanceof Selection.Event);
  }

  @Test
  void aClickOnAnArrowSelectsItsFrameForAllViews() {
    click();
    var arrow =
        onFx(() ->
            diagram().shown().arrows().stream()
                .filter(shape -> shape.outcome() == Arrow.Outcome.CHANGED)
                .findFirst()
                .orElseThrow());
    var third =
        new Point2D(arrow.x1() * 0.6 + arrow.x2() * 0.4, arrow.y1() * 0.6 + arrow.y2() * 0.4);

    robot.clickOn(onFx(() -> diagram().localToScreen(third)));

    until(() -> model.selection().selectionProperty().get() instanceof Selection.Frame);
    until(() -> diagram().shown().arrows().stream().anyMatch(DiagramFrame.ArrowShape::isSelected));
  }

  @Test
  void aNodeSelectedInTheGraphIsNamedInTheDiagram() {
    click();
    onFx(() -> {
      model.selection().selectedNodeProperty().set("n2");
      return true;
    });

    until(() ->
        diagram().shown().labels().stream()
            .anyMatch(word -> word.text().equals("n2") && word.isBold()));
  }

  @Test
  void aTracedRumourIsExplainedAndEscapeEndsIt() {
    click();
    robot.clickOn(operation());
    until(() -> model.selection().selectionProperty().get() instanceof Selection.Event);
    onFx(() -> {
      var event = (Selection.Event) model.selection().selectionProperty().get();
      return model.selection().trace(event.position());
    });
    until(() -> view.lookup("#diagramLightsOff").isVisible());

    robot.press(KeyCode.ESCAPE).release(KeyCode.ESCAPE);

    until(
        () -> model.selection().highlightProperty().get() instanceof SelectionState.Highlight.None);
  }

  @Test
  void draggingLeavesThePresentAndFollowComesBack() {
    click();
    var middle = onFx(() -> diagram().localToScreen(400, 100));

    robot.moveTo(middle).press(MouseButton.PRIMARY).moveBy(60, 0).moveBy(60, 0);
    robot.release(MouseButton.PRIMARY);

    until(() -> view.lookup("#diagramFollow").isVisible());
    onFx(() -> {
      ((Button) view.lookup("#diagramFollow")).fire();
      return true;
    });
    until(() -> !view.lookup("#diagramFollow").isVisible());
  }

  @Test
  void aClickAndAClickWithShiftMeasureFromAnOperationToWhoHeardOfIt() {
    click();
    robot.clickOn(operation());
    until(() -> model.selection().selectionProperty().get() instanceof Selection.Event);
    var arrival =
        onFx(() ->
            diagram().shown().arrows().stream()
                .filter(shape -> shape.outcome() == Arrow.Outcome.CHANGED)
                .findFirst()
                .map(shape -> diagram().localToScene(shape.x2() + 2, shape.y2() + 2))
                .orElseThrow());

    onFx(() -> {
      Event.fireEvent(diagram(), withShift(MouseEvent.MOUSE_PRESSED, arrival));
      Event.fireEvent(diagram(), withShift(MouseEvent.MOUSE_RELEASED, arrival));
      return true;
    });

    var labels = new ArrayList<String>();
    for (int hops = 1; hops <= 2; hops++) {
      labels.add(SPACETIME.pattern("between.cause.short", ANY, hops));
      for (int messages = 0; messages < 20; messages++) {
        labels.add(SPACETIME.pattern("between.cause", ANY, hops, messages));
      }
    }
    until(() -> painted().stream().anyMatch(text -> labels.stream().anyMatch(text::matches)));
    robot.type(KeyCode.ESCAPE);
    until(() -> diagram().shown().bracket() == null);
  }

  /// The headless robot's mouse knows no keys, so the events are made here.
  private static MouseEvent withShift(EventType<MouseEvent> type, Point2D inScene) {
    return new MouseEvent(
        type,
        inScene.getX(),
        inScene.getY(),
        inScene.getX(),
        inScene.getY(),
        MouseButton.PRIMARY,
        1,
        true,
        false,
        false,
        false,
        true,
        false,
        false,
        false,
        false,
        true,
        null);
  }

  @Test
  void aRecordingsRowOrderPinsAndHidesLinesUntilAllAreShown() {
    var order = new RowOrder(List.of("n2", "n1"), Set.of("n3"), Set.of("n2"));
    robot.interact(() -> model.selection().rowOrderProperty().set(order));
    until(() -> diagram().shown().lanes().nodes().equals(List.of("n3", "n1")));

    robot.clickOn(SPACETIME.text("hidden", 1));

    until(() -> diagram().shown().lanes().nodes().equals(List.of("n3", "n2", "n1")));
  }

  @Test
  void theAxisCanBeTimeOrOrder() {
    click();
    until(() -> !((ToggleButton) view.lookup("#diagramTime")).isSelected());

    onFx(() -> {
      ((ToggleButton) view.lookup("#diagramTime")).fire();
      return true;
    });

    until(() -> ((ToggleButton) view.lookup("#diagramTime")).isSelected());
  }

  @Test
  void nothingIsDrawnWhileNobodySees() {
    click();
    onFx(() -> {
      view.setVisible(false);
      return true;
    });
    var before = onFx(() -> diagram().shown());
    var position = model.timeline().journal().end();

    Platform.runLater(() -> model.operations().operate("n2", 1));
    until(() -> model.timeline().positionProperty().get() > position + 4);

    assertThat(onFx(() -> diagram().shown())).isSameAs(before);
  }
}
