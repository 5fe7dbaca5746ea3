package hearsay.ui.graph;

import hearsay.base.text.Texts;
import hearsay.ui.control.MouseClicks;
import hearsay.ui.control.Tooltips;
import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.group.SidesPicture;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.style.Ancestors;
import hearsay.ui.model.Renames;
import hearsay.ui.model.Renames.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.application.Platform;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// Lets the user rename a node or a side where its name is drawn. A click on the name opens a
/// field, or a double click while presenting. JavaFX thread only.
public final class RenameLayer extends Pane {
  private static final Texts RENAME = Texts.of(RenameLayer.class, "rename");

  // The least width of the field, and the width of a refusal, in the em of the field.
  private static final double FIELD_EMS = 8;
  private static final double REFUSAL_EMS = 22;

  private final Renames renames;
  private final ObservableBooleanValue presenting;
  private final Node graph;
  private final Node cards;

  /// Transparent areas over the painted names of the sides, each with the side's index as its data.
  private final Pane sides = new Pane();

  private List<Map.Entry<Integer, Box>> labels = List.of();
  private CardPlan plan = CardPlan.EMPTY;
  private @Nullable Tooltip tip;
  private @Nullable Field field;

  RenameLayer(Renames renames, ObservableBooleanValue presenting, Node graph, Node cards) {
    this.renames = renames;
    this.presenting = presenting;
    this.graph = graph;
    this.cards = cards;
    setManaged(false);
    setPickOnBounds(false);
    sides.setManaged(false);
    sides.setPickOnBounds(false);
    getChildren().add(sides);
    // Filters, because cards consume their mouse events.
    graph.addEventFilter(MouseEvent.MOUSE_ENTERED_TARGET, this::entered);
    graph.addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
    graph.addEventFilter(MouseEvent.MOUSE_RELEASED, this::released);
    renames.targetProperty().subscribe((_, target) -> open(target));
  }

  /// Whether the focus is in a field in which nothing has been typed, so that the arrow keys of a
  /// remote are not meant for it.
  public static boolean isUntouched(@Nullable Node focus) {
    return focus instanceof Field it && it.getText().equals(it.initial);
  }

  /// Closes the field if it has the focus.
  public static void cancel(@Nullable Node focus) {
    if (focus instanceof Field it) {
      it.cancel();
    }
  }

  void show(CardPlan next, SidesPicture picture) {
    plan = next;
    var wanted = renames.isAvailable() ? picture.labels() : List.<Map.Entry<Integer, Box>>of();
    if (!wanted.equals(labels)) {
      labels = wanted;
      sides.getChildren().setAll(wanted.stream().map(RenameLayer::area).toList());
    }
    if (field != null && !renames.canRename(field.target)) {
      renames.cancel();
    } else if (field != null) {
      field.place();
    }
  }

  private static Region area(Map.Entry<Integer, Box> label) {
    var area = new Region();
    var box = label.getValue();
    area.getStyleClass().add("side-name");
    area.setUserData(label.getKey());
    area.setManaged(false);
    area.resizeRelocate(box.x(), box.y(), box.width(), box.height());
    return area;
  }

  private boolean isName(Node node) {
    return node.getStyleClass().contains("name-chip") || sides.equals(node.getParent());
  }

  private Optional<Target> target(MouseEvent event) {
    var name = Ancestors.of(event.getTarget()).filter(this::isName).findFirst();
    return name.flatMap(it ->
            it.getUserData() instanceof Integer side
                ? renames.ofSide(side)
                : Ancestors.innermost(it, NodeCard.class).map(card -> Target.ofNode(card.name())))
        .filter(renames::canRename);
  }

  private void entered(MouseEvent event) {
    if (event.getTarget() instanceof Node name && isName(name)) {
      boolean isOffered = target(event).isPresent();
      name.setCursor(isOffered ? Cursor.TEXT : null);
      tip = tip == null ? Tooltips.create() : tip;
      tip.setText(RENAME.get(presenting.get() ? "tip.presenting" : "tip"));
      Tooltip.uninstall(name, tip);
      if (isOffered) {
        Tooltip.install(name, tip);
      }
    }
  }

  private void pressed(MouseEvent event) {
    if (field != null
        && MouseClicks.isPrimary(event)
        && Ancestors.of(event.getTarget()).noneMatch(field::equals)) {
      field.leave();
    }
  }

  private void released(MouseEvent event) {
    if (MouseClicks.isPrimary(event)
        && event.isStillSincePress()
        && (event.getClickCount() > 1 || !presenting.get())) {
      // Later, because a click on a card first gives the focus to that card.
      target(event).ifPresent(it -> Platform.runLater(() -> renames.begin(it)));
    }
  }

  private void open(@Nullable Target target) {
    var closed = field;
    field = target == null ? null : new Field(target);
    if (closed != null) {
      if (getScene() != null && closed.equals(getScene().getFocusOwner())) {
        graph.requestFocus();
      }
      closed.refusal.textProperty().unbind();
      getChildren().removeAll(closed, closed.refusal);
    }
    var opened = field;
    if (opened != null) {
      getChildren().addAll(opened.refusal, opened);
      opened.place();
      // A menu or the command palette gives the focus to the graph as it closes.
      Platform.runLater(opened::requestFocus);
      opened.requestFocus();
      opened.selectAll();
    }
  }

  /// Returns where the name of a target is drawn. A tiny card shows none, and stands in for it.
  private Optional<Box> bounds(Target target) {
    var name =
        target.isSide()
            ? sides.getChildren().stream()
                .filter(
                    it -> renames.ofSide((Integer) it.getUserData()).equals(Optional.of(target)))
                .findFirst()
            : Optional.ofNullable(cards.lookup("#node-" + target.node()))
                .map(it -> it.lookup(".name-chip"));
    return name.map(it -> sceneToLocal(it.localToScene(it.getLayoutBounds())))
        .map(it -> new Box(it.getMinX(), it.getMinY(), it.getWidth(), it.getHeight()))
        .or(() -> Optional.ofNullable(plan.boxes().get(target.node())));
  }

  private final class Field extends TextField {
    private final Target target;
    private final String initial;
    private final Label refusal = new Label();

    Field(Target target) {
      this.target = target;
      initial = renames.name(target);
      setText(initial);
      setId("rename-field");
      setManaged(false);
      setAccessibleText(RENAME.get("field", renames.title(target)));
      setOnAction(_ -> renames.commit(getText()));
      addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
      focusedProperty().subscribe((_, _) -> Platform.runLater(this::leaveIfUnfocused));
      refusal.setId("rename-refusal");
      refusal.setManaged(false);
      refusal.setMouseTransparent(true);
      refusal.setWrapText(true);
      refusal.textProperty().bind(renames.refusalProperty());
      refusal.visibleProperty().bind(refusal.textProperty().isNotEmpty());
      refusal.textProperty().subscribe((_, _) -> place());
      accessibleHelpProperty().bind(refusal.textProperty());
    }

    private void pressed(KeyEvent event) {
      if (event.getCode() == KeyCode.ESCAPE) {
        cancel();
        event.consume();
      }
    }

    private void cancel() {
      renames.cancel();
    }

    private void leaveIfUnfocused() {
      if (equals(field) && getScene() != null && !equals(getScene().getFocusOwner())) {
        leave();
      }
    }

    /// Keeps a valid name when the user turns to something else.
    private void leave() {
      renames.commit(getText());
      cancel();
    }

    private void place() {
      var name = bounds(target).orElse(new Box(0, 0, 0, 0));
      var room = RenameLayer.this.getLayoutBounds();
      applyCss();
      refusal.applyCss();
      var em = getFont().getSize();
      var height = Math.max(prefHeight(-1), Math.min(name.height() + 2, 3 * em));
      var box =
          new Box(
                  name.x() - 1,
                  name.center().y() - height / 2,
                  Math.max(FIELD_EMS * em, name.width() + 2),
                  height)
              .clampedTo(room.getWidth(), room.getHeight(), 0);
      resizeRelocate(Math.rint(box.x()), Math.rint(box.y()), box.width(), box.height());
      var width = Math.min(refusal.prefWidth(-1), Math.min(REFUSAL_EMS * em, room.getWidth()));
      var lines = refusal.prefHeight(width);
      var y = box.bottom() + lines + 2 > room.getHeight() ? box.y() - lines - 2 : box.bottom() + 2;
      var below = new Box(box.x(), y, width, lines).clampedTo(room.getWidth(), room.getHeight(), 0);
      refusal.resizeRelocate(Math.rint(below.x()), Math.rint(below.y()), width, lines);
    }
  }
}
