package hearsay.ui.graph.link;

import hearsay.base.text.Texts;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.narration.FirstHints;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.StageView;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.animation.Interpolator;
import javafx.animation.KeyFrame;
import javafx.animation.KeyValue;
import javafx.animation.PauseTransition;
import javafx.animation.Timeline;
import javafx.event.EventHandler;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.shape.Line;
import javafx.scene.shape.SVGPath;
import javafx.util.Duration;
import javafx.util.Subscription;

/// A stroke that shows once, after the first update has converged, that a drag splits the network.
/// It goes at the next press or after a few seconds. JavaFX thread only.
public final class SplitHint {
  private static final Texts TEXTS = Texts.of(SplitHint.class);

  /// The time in which the convergence has the stage to itself.
  private static final Duration DELAY = Duration.seconds(1);

  private static final Duration DRAWN = Duration.seconds(1.2);
  private static final Duration SHOWN = Duration.seconds(6);

  private final Appearance appearance;
  private final BooleanSupplier isWanted;
  private final Region graph;
  private final Supplier<CardPlan> plan;
  private final BooleanSupplier areCardsMoving;
  private final Line stroke = Styles.styled(new Line(), "knife");
  private final SVGPath pointer = Styles.styled(new SVGPath(), "ghost-pointer");
  private final Label words = Styles.styled(new Label(), "tip");
  private final Group front = new Group(words, pointer);
  private final PauseTransition delay = new PauseTransition(DELAY);
  private final Timeline drawing = new Timeline();
  private Subscription listeners;

  public SplitHint(
      FirstHints hints,
      Appearance appearance,
      BooleanSupplier isWanted,
      Region graph,
      Supplier<CardPlan> plan,
      BooleanSupplier areCardsMoving) {
    this.appearance = appearance;
    this.isWanted = isWanted;
    this.graph = graph;
    this.plan = plan;
    this.areCardsMoving = areCardsMoving;
    stroke.setId("splitStroke");
    stroke.setViewOrder(1); // behind the cards, which it may graze in a crowd
    words.setId("splitWords");
    pointer.setContent("M0 0V24L6 18.5L10 28L14 26.3L10 17H18z");
    pointer.layoutXProperty().bind(stroke.endXProperty());
    pointer.layoutYProperty().bind(stroke.endYProperty());
    front.visibleProperty().bind(stroke.visibleProperty());
    stroke.setVisible(false);
    for (var node : nodes()) {
      node.setManaged(false);
      node.setMouseTransparent(true);
    }
    delay.setOnFinished(_ -> showIfWanted());
    drawing.setOnFinished(_ -> end());
    EventHandler<MouseEvent> dragged = _ -> end();
    graph.addEventFilter(MouseEvent.DRAG_DETECTED, dragged);
    listeners =
        hints
            .splitDueProperty()
            .subscribe(this::follow)
            .and(() -> graph.removeEventFilter(MouseEvent.DRAG_DETECTED, dragged));
  }

  /// The nodes to add to the graph, in front of its other children.
  public List<Node> nodes() {
    return List.of(stroke, front);
  }

  private void follow(boolean isDue) {
    if (isDue) {
      delay.playFromStart();
    } else if (stroke.isVisible()) {
      end();
    } else {
      delay.stop();
    }
  }

  private void showIfWanted() {
    if (!Visibility.isInOpenWindow(graph)
        || !isWanted.getAsBoolean()
        || appearance.stageProperty().get() == StageView.INSIDE) {
      return;
    }
    if (areCardsMoving.getAsBoolean()) {
      delay.playFromStart();
      return;
    }
    var cards = plan.get().boxes().values();
    var stage = new Box(0, 0, graph.getWidth(), graph.getHeight());
    SplittingStroke.among(cards)
        .ifPresent(path -> {
          stroke.setVisible(true);
          placeWords(path, cards, stage);
          draw(path);
          endAtNextChange();
        });
  }

  private void placeWords(Segment path, Collection<Box> cards, Box stage) {
    words.setText(TEXTS.get(FirstHints.isCrowd(cards.size()) ? "knife.hint.crowd" : "knife.hint"));
    words.applyCss();
    words.autosize();
    var box =
        Stream.of(0.0, 0.25, 0.5, 0.75, 1.0)
            .map(fraction -> beside(path.at(fraction), cards, stage))
            .min(
                Comparator.comparingDouble((Box it) -> it.overlapArea(cards))
                    .thenComparing(path::crosses))
            .orElseThrow();
    words.relocate(box.x(), box.y());
  }

  private Box beside(Point point, Collection<Box> cards, Box stage) {
    var anchor = Box.around(point, 48, 36);
    return TooltipPlacement.beside(anchor, words.getWidth(), words.getHeight(), stage, cards);
  }

  private void draw(Segment path) {
    var isStill = appearance.reducedMotionProperty().get();
    var head = isStill ? path.end() : path.start();
    stroke.setStartX(path.start().x());
    stroke.setStartY(path.start().y());
    stroke.setEndX(head.x());
    stroke.setEndY(head.y());
    drawing
        .getKeyFrames()
        .setAll(
            new KeyFrame(
                DRAWN,
                new KeyValue(stroke.endXProperty(), path.end().x(), Interpolator.EASE_BOTH),
                new KeyValue(stroke.endYProperty(), path.end().y(), Interpolator.EASE_BOTH)),
            new KeyFrame(SHOWN));
    drawing.play();
  }

  private void endAtNextChange() {
    var scene = graph.getScene();
    EventHandler<InputEvent> pressed = _ -> end();
    scene.addEventFilter(MouseEvent.MOUSE_PRESSED, pressed);
    scene.addEventFilter(KeyEvent.KEY_PRESSED, pressed);
    listeners =
        Subscription.combine(
            listeners,
            graph.widthProperty().subscribe(this::end),
            graph.heightProperty().subscribe(this::end),
            appearance.viewportProperty().subscribe(this::end),
            () -> scene.removeEventFilter(MouseEvent.MOUSE_PRESSED, pressed),
            () -> scene.removeEventFilter(KeyEvent.KEY_PRESSED, pressed));
  }

  /// Ends the hint for good, and leaves nothing that runs or listens.
  private void end() {
    delay.stop();
    drawing.stop();
    stroke.setVisible(false);
    listeners.unsubscribe();
  }
}
