package hearsay.ui.spacetime;

import hearsay.teach.practice.Handout;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.Labelling;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Dimension2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// The diagram of a practice problem, whose boxes can be filled in. Unlike [SpaceTimeView], it
/// always shows the whole story, and has nothing that could give an answer away. It scrolls only if
/// its text would otherwise be too small. JavaFX thread only.
public final class ExerciseDiagram extends ScrollPane {
  /// How far a figure may shrink from its own size, at which its text has 20 pixels.
  private static final double LEAST_SCALE = 0.71;

  private final ObservableValue<Boolean> isDark;
  private final DiagramPane diagram = new DiagramPane();
  private final AnswerBoxes boxes = new AnswerBoxes();
  private final StackPane figure = new StackPane(diagram, boxes);
  private @Nullable Handout handout;

  public ExerciseDiagram(ObservableValue<Boolean> isDark) {
    this.isDark = isDark;
    diagram.setMinSize(0, 0);
    diagram.setPrefSize(0, 0);
    setContent(figure);
    setFitToWidth(true);
    setFitToHeight(true);
    setFocusTraversable(false);
    setMinSize(0, 0);
    isDark.subscribe((_, _) -> draw());
    figure.layoutBoundsProperty().subscribe((_, _) -> draw());
    sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe((_, owner) -> reveal(owner));
  }

  /// Shows a problem, or nothing if `attempt` is null.
  public void show(Practice.@Nullable Attempt attempt) {
    handout = attempt == null ? null : attempt.handout();
    diagram.setVisible(attempt != null);
    boxes.show(attempt == null ? null : attempt.boxes());
    var least = handout == null ? new Dimension2D(0, 0) : leastSize(handout);
    figure.setMinSize(least.getWidth(), least.getHeight());
    draw();
  }

  /// The diagram must have been laid out, because a box without a place cannot take the focus.
  public void focus(int box) {
    boxes.focus(box);
  }

  private void reveal(@Nullable Node owner) {
    if (owner != null && boxes.equals(owner.getParent())) {
      var box = owner.getBoundsInParent();
      setHvalue(centring(box.getCenterX(), getViewportBounds().getWidth(), figure.getWidth()));
      setVvalue(centring(box.getCenterY(), getViewportBounds().getHeight(), figure.getHeight()));
    }
  }

  /// Returns the scroll position, from 0 to 1, that brings a point nearest to the middle.
  private static double centring(double point, double visible, double whole) {
    return Math.clamp((point - visible / 2) / Math.max(1, whole - visible), 0, 1);
  }

  private void draw() {
    if (handout != null && figure.getWidth() >= 1 && figure.getHeight() >= 1) {
      var window = getScene() == null ? null : getScene().getWindow();
      var frame = frame(handout, figure.getWidth(), figure.getHeight());
      diagram.show(
          frame, Palette.of(isDark.getValue()), window == null ? 1 : window.getOutputScaleX());
      boxes.place(frame);
    }
  }

  static Dimension2D leastSize(Handout handout) {
    var plot = frame(handout, 0, 0).plot();
    return new Dimension2D(LEAST_SCALE * plot.width(), LEAST_SCALE * plot.height());
  }

  /// Lays out a problem. A side of 0 becomes as long as the problem needs.
  static DiagramFrame frame(Handout handout, double width, double height) {
    return OffscreenDiagramView.whole(
        handout.recording(), Labelling.of(handout.exercise().labels(), true), width, height);
  }
}
