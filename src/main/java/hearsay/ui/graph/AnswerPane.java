package hearsay.ui.graph;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.expression.Value;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.lesson.Lessons;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;
import org.jspecify.annotations.Nullable;

/// An overlay that marks the nodes or link chosen as a lesson answer and draws the selection lasso.
final class AnswerPane extends Pane {
  /// The gap between a card and the ring that marks it as the answer, in pixels.
  private static final double GAP = 5;

  private final Lessons lessons;
  private final Polygon lasso = Styles.styled(new Polygon(), "answer-loop");
  private final Pane marks = new Pane();
  private CardPlan plan = CardPlan.EMPTY;
  private @Nullable Value marked;

  AnswerPane(Lessons lessons) {
    this.lessons = lessons;
    setMouseTransparent(true);
    setManaged(false);
    getChildren().addAll(marks, lasso);
    lessons.answer().draftProperty().subscribe(any -> show(plan));
    lessons.answer().firstEndProperty().subscribe(any -> show(plan));
    lessons.viewProperty().subscribe(any -> show(plan));
    lessons.votes().stateProperty().subscribe(any -> show(plan));
  }

  void show(CardPlan next) {
    var chosen = lessons.answer().marked();
    if (!next.equals(plan) || !Objects.equals(marked, chosen)) {
      plan = next;
      marked = chosen;
      marks.getChildren().setAll(marks(chosen).toList());
      marks.applyCss(); // during layout, JavaFX's own CSS pass is already over
    }
  }

  private Stream<Node> marks(@Nullable Value chosen) {
    return switch (chosen) {
      case Value.Node(var name) -> around(name);
      case Value.Nodes(var names) -> names.stream().sorted().flatMap(this::around);
      case Value.UndirectedLink(var link) -> along(plan.route(link));
      case null, default -> Stream.empty();
    };
  }

  private Stream<Node> around(String node) {
    var box = plan.find(node);
    if (box == null) {
      return Stream.empty();
    }
    var ring = Styles.styled(new Region(), "answer-ring");
    ring.setManaged(false);
    ring.resizeRelocate(
        box.x() - GAP, box.y() - GAP, box.width() + 2 * GAP, box.height() + 2 * GAP);
    return Stream.of(ring, tick(new Point(box.x(), box.y())));
  }

  private Stream<Node> along(@Nullable Route route) {
    if (route == null) {
      return Stream.empty();
    }
    var line = new Polyline(route.coordinates());
    line.getStyleClass().add("answer-link");
    return Stream.of(line, tick(route.at(0.5)));
  }

  /// Creates the mark for a chosen answer. The mark is normally "✓". If the lesson asks the user to
  /// find a fault, it is "!", because a tick would suggest that the chosen node or link is healthy.
  private Node tick(Point at) {
    var isFault =
        lessons.viewProperty().get() instanceof Lessons.View.Playing(var lesson, _)
            && lesson.kind() == Lesson.Kind.HUNT;
    var tick = new Label(isFault ? "!" : "✓");
    Styles.toggle(tick, "fault", isFault);
    tick.getStyleClass().add("answer-tick");
    tick.layoutXProperty().bind(tick.widthProperty().divide(-2).add(at.x()));
    tick.layoutYProperty().bind(tick.heightProperty().divide(-2).add(at.y()));
    return tick;
  }

  /// Whether the mouse is drawing a lasso to answer a question that asks for a set of nodes.
  boolean isLassoing(boolean isDrag) {
    return (isDrag || !lasso.getPoints().isEmpty()) && lessons.answer().isAskedFor(Form.SIDE);
  }

  /// Extends the lasso that started at `from` and selects the nodes inside it.
  void extendLasso(Point from, Point to) {
    if (lasso.getPoints().isEmpty()) {
      lasso.getPoints().addAll(List.of(from.x(), from.y()));
    }
    lasso.getPoints().addAll(List.of(to.x(), to.y()));
    lessons.answer().choose(inside());
  }

  private Set<String> inside() {
    return plan.boxes().entrySet().stream()
        .filter(card -> !card.getKey().equals(CollapsedNodes.NAME))
        .filter(card -> lasso.contains(card.getValue().center().x(), card.getValue().center().y()))
        .map(card -> card.getKey())
        .collect(Collectors.toUnmodifiableSet());
  }

  /// Removes the lasso and returns whether there was one. The nodes inside it stay selected.
  boolean endLasso() {
    var wasCircling = !lasso.getPoints().isEmpty();
    lasso.getPoints().clear();
    return wasCircling;
  }
}
