package hearsay.ui.graph.card;

import hearsay.ui.control.MouseClicks;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.style.Ancestors;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.lesson.LessonAnswer;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/// Input handling for a card: click to select, drag to move, and the context menu.
public final class CardGestures {
  /// The distance, in pixels, that the mouse must move for a click to become a drag.
  private static final double DRAG_THRESHOLD = 5;

  private final BiConsumer<String, double[]> onDragged;
  private final Consumer<String> onMoved;
  private final LessonAnswer answer;
  private final SelectionState selectionState;
  private final Appearance appearance;
  private final CardMenu cardMenu;
  private final NodeCard card;
  private final Supplier<Box> dragArea;
  private @Nullable Point pressPoint;
  private boolean isDragging;
  private @Nullable ContextMenu menu;

  /// Attaches input handlers to `card`. `dragArea` is the whole graph, including off-screen parts.
  public CardGestures(
      BiConsumer<String, double[]> onDragged,
      Consumer<String> onMoved,
      LessonAnswer answer,
      SelectionState selectionState,
      Appearance appearance,
      CardMenu cardMenu,
      NodeCard card,
      Supplier<Box> dragArea) {
    this.onDragged = onDragged;
    this.onMoved = onMoved;
    this.answer = answer;
    this.selectionState = selectionState;
    this.appearance = appearance;
    this.cardMenu = cardMenu;
    this.card = card;
    this.dragArea = dragArea;
    // Filters, because a drag may start on a tiny card, which is a button.
    card.addEventFilter(MouseEvent.MOUSE_PRESSED, this::press);
    card.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::drag);
    card.addEventFilter(MouseEvent.MOUSE_RELEASED, this::release);
    card.addEventHandler(MouseEvent.ANY, MouseEvent::consume);
    card.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::openMenu);
    card.addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);
  }

  private void press(MouseEvent event) {
    hideMenu();
    var isOnOperation = button(event) instanceof OperationButton;
    if (MouseClicks.isPrimary(event) && !isOnOperation) {
      pressPoint = new Point(event.getX(), event.getY());
      isDragging = false;
    }
  }

  private void drag(MouseEvent event) {
    var from = pressPoint;
    if (from == null) {
      return;
    }
    isDragging =
        isDragging || from.distance(new Point(event.getX(), event.getY())) > DRAG_THRESHOLD;
    if (isDragging) {
      var within = dragArea.get();
      var seen = card.getParent().getLayoutBounds();
      var at = card.localToParent(event.getX(), event.getY());
      // Keep the card in view, so that it can be dragged again.
      var middleX = at.getX() - from.x() + card.getWidth() / 2;
      var middleY = at.getY() - from.y() + card.wholeHeight() / 2;
      var x = Math.clamp(middleX, 0, seen.getWidth()) - within.x();
      var y = Math.clamp(middleY, 0, seen.getHeight()) - within.y();
      onDragged.accept(
          card.name(),
          new double[] {
            Math.clamp(x / within.width(), 0, 1), Math.clamp(y / within.height(), 0, 1)
          });
      event.consume();
    }
  }

  private void release(MouseEvent event) {
    var button = button(event);
    if (isDragging && button != null) {
      // A drag must not open the tiny card's popover.
      button.disarm();
    } else if (pressPoint != null && !isDragging) {
      click(event, button);
    }
    if (isDragging) {
      onMoved.accept(card.name());
    }
    pressPoint = null;
    isDragging = false;
  }

  private void click(MouseEvent event, @Nullable ButtonBase button) {
    if (answer.choose(card.name())) {
      if (button != null) {
        button.disarm();
      }
    } else {
      selectionState.selectedNodeProperty().set(card.name());
      if (button == null) {
        card.requestFocus(); // arrow keys continue from here, and no text field gets the digits
        Ancestors.innermost(event.getPickResult().getIntersectedNode(), ItemTile.class)
            .ifPresent(ItemTile::toggle);
      }
      if (card.name().equals(CollapsedNodes.NAME)) {
        openMenu(event.getScreenX(), event.getScreenY());
      }
    }
  }

  private static @Nullable ButtonBase button(MouseEvent event) {
    return Ancestors.innermost(event.getPickResult().getIntersectedNode(), ButtonBase.class)
        .orElse(null);
  }

  private void hideMenu() {
    if (menu != null) {
      menu.hide();
    }
  }

  /// Opens the context menu when the Menu key or Shift+F10 is pressed, because some platforms do
  /// not do so automatically.
  private void keyPressed(KeyEvent event) {
    if (event.getCode() == KeyCode.CONTEXT_MENU
        || (event.getCode() == KeyCode.F10 && event.isShiftDown())) {
      var at = card.localToScreen(card.getWidth() / 2, card.getHeight() / 2);
      openMenu(at.getX(), at.getY());
      event.consume();
    }
  }

  private void openMenu(ContextMenuEvent event) {
    openMenu(event.getScreenX(), event.getScreenY());
    event.consume();
  }

  private void openMenu(double screenX, double screenY) {
    hideMenu();
    var opened = cardMenu.of(card.name());
    // The menu would otherwise inherit the card's font size.
    opened.setStyle(Styles.fontSize(appearance.textSize().get()));
    opened.show(card, screenX, screenY);
    menu = opened;
  }
}
