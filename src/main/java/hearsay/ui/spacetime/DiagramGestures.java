package hearsay.ui.spacetime;

import hearsay.ui.control.MouseClicks;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.layout.DiagramHits;
import java.util.List;
import java.util.function.BiConsumer;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import org.jspecify.annotations.Nullable;

/// Mouse, touch and keyboard handlers for the space–time diagram.
final class DiagramGestures {
  /// The distance in pixels that the mouse must move, with a button held down, to start a drag.
  private static final double DRAG_THRESHOLD = 4;

  /// The wheel sensitivity: scrolling n pixels zooms by a factor of `exp(n * WHEEL_ZOOM)`.
  private static final double WHEEL_ZOOM = 0.0025;

  private static final double KEY_ZOOM = 1.35;

  private final SelectionState selectionState;
  private final DiagramViewModel viewModel;
  private final Node surface;
  private final DiagramMenu menu;
  private final DiagramRuler ruler;
  private final BiConsumer<DiagramHits.@Nullable Hit, MouseEvent> hovered;
  private @Nullable ContextMenu shownMenu;
  private double pressedX;
  private double pressedY;
  private double lastX;
  private double lastY;
  private boolean isPressed;
  private boolean isDragging;

  DiagramGestures(
      SelectionState selectionState,
      DiagramViewModel viewModel,
      DiagramRuler ruler,
      DiagramMenu menu,
      Node surface,
      BiConsumer<DiagramHits.@Nullable Hit, MouseEvent> hovered) {
    this.selectionState = selectionState;
    this.viewModel = viewModel;
    this.surface = surface;
    this.hovered = hovered;
    this.ruler = ruler;
    this.menu = menu;
    surface.addEventHandler(MouseEvent.MOUSE_PRESSED, this::press);
    surface.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::drag);
    surface.addEventHandler(MouseEvent.MOUSE_RELEASED, this::release);
    surface.addEventHandler(MouseEvent.MOUSE_MOVED, this::move);
    surface.addEventHandler(
        MouseEvent.MOUSE_EXITED,
        event -> {
          viewModel.setHovered(false);
          hovered.accept(null, event);
        });
    surface.addEventHandler(ScrollEvent.SCROLL, this::scroll);
    surface.addEventHandler(ZoomEvent.ZOOM, this::pinch);
    surface.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::openMenu);
    surface.addEventHandler(KeyEvent.KEY_PRESSED, this::key);
  }

  private void press(MouseEvent event) {
    if (shownMenu != null) {
      shownMenu.hide();
    }
    pressedX = event.getX();
    pressedY = event.getY();
    lastX = pressedX;
    lastY = pressedY;
    isPressed = MouseClicks.isPrimary(event);
    isDragging = false;
    surface.requestFocus();
  }

  private void drag(MouseEvent event) {
    if (!isPressed) {
      return;
    }
    isDragging |= Math.hypot(event.getX() - pressedX, event.getY() - pressedY) >= DRAG_THRESHOLD;
    if (!isDragging) {
      return;
    }
    viewModel.pan(event.getX() - lastX, event.getY() - lastY);
    surface.setCursor(Cursor.CLOSED_HAND);
    lastX = event.getX();
    lastY = event.getY();
  }

  private void release(MouseEvent event) {
    surface.setCursor(Cursor.DEFAULT);
    var isClick = isPressed && !isDragging;
    isPressed = false;
    if (!isClick) {
      return;
    }
    var hit = viewModel.hit(event.getX(), event.getY());
    if (event.getClickCount() == 2) {
      if (hit == null) {
        viewModel.fit();
      } else {
        menu.goTo(hit.position());
      }
    } else if (event.isShiftDown()) {
      ruler.measureTo(event.getX(), event.getY());
    } else {
      selectionState.measure(Measure.NONE);
      selectionState.selectionProperty().set(hit == null ? Selection.NONE : hit.selection());
      ruler.setAnchor(event.getX(), event.getY());
    }
  }

  private void move(MouseEvent event) {
    viewModel.setHovered(true);
    var hit = viewModel.hit(event.getX(), event.getY());
    surface.setCursor(hit == null ? Cursor.DEFAULT : Cursor.HAND);
    hovered.accept(hit, event);
  }

  /// Handles the mouse wheel, which zooms by default, pans with Shift and changes the line spacing
  /// with Alt. Over the node names, the wheel scrolls the diagram vertically.
  private void scroll(ScrollEvent event) {
    var hit = viewModel.hit(event.getX(), event.getY());
    if (hit != null && hit.selection() instanceof Selection.Node && !event.isAltDown()) {
      viewModel.pan(0, event.getDeltaY());
    } else if (event.isAltDown()) {
      viewModel.scaleSpacing(Math.exp(event.getDeltaY() * WHEEL_ZOOM), event.getY());
    } else if (event.isShiftDown() || Math.abs(event.getDeltaX()) > Math.abs(event.getDeltaY())) {
      var isSideways = Math.abs(event.getDeltaX()) > Math.abs(event.getDeltaY());
      viewModel.pan(isSideways ? event.getDeltaX() : event.getDeltaY(), 0);
    } else {
      viewModel.zoom(Math.exp(-event.getDeltaY() * WHEEL_ZOOM), event.getX());
    }
    event.consume();
  }

  private void pinch(ZoomEvent event) {
    viewModel.zoom(1 / event.getZoomFactor(), event.getX());
    event.consume();
  }

  private void openMenu(ContextMenuEvent event) {
    var hit = viewModel.hit(event.getX(), event.getY());
    if (hit != null && !(hit.selection() instanceof Selection.Node)) {
      selectionState.selectionProperty().set(hit.selection());
      shownMenu = menu.of(hit);
      shownMenu.show(surface, event.getScreenX(), event.getScreenY());
      event.consume();
    }
  }

  private String selectedNode() {
    return selectionState.selectedNodeProperty().get();
  }

  private void key(KeyEvent event) {
    if (handleKey(event)) {
      event.consume();
    }
  }

  private boolean handleKey(KeyEvent event) {
    var middle = surface.getLayoutBounds().getCenterX();
    switch (event.getCode()) {
      case LEFT -> ruler.step(-1, event.isShiftDown());
      case RIGHT -> ruler.step(1, event.isShiftDown());
      case UP -> selectLine(-1);
      case DOWN -> selectLine(1);
      case Z -> ruler.zoomToMeasurement();
      case PLUS, ADD, EQUALS -> viewModel.zoom(1 / KEY_ZOOM, middle);
      case MINUS, SUBTRACT -> viewModel.zoom(KEY_ZOOM, middle);
      case ESCAPE -> selectionState.clearHighlight();
      default -> {
        return false;
      }
    }
    return true;
  }

  private void selectLine(int step) {
    var frame = viewModel.frame();
    var nodes = frame == null ? List.<String>of() : frame.lanes().nodes();
    if (!nodes.isEmpty()) {
      var row = Math.clamp(nodes.indexOf(selectedNode()) + step, 0, nodes.size() - 1);
      selectionState.selectedNodeProperty().set(nodes.get(row));
    }
  }
}
