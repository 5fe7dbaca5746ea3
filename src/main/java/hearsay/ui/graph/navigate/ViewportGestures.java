package hearsay.ui.graph.navigate;

import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.layout.Camera;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import org.jspecify.annotations.Nullable;

/// The mouse, touchpad and keyboard gestures that zoom and pan the graph. The mouse wheel zooms at
/// the pointer. On a touchpad, scrolling pans and pinching zooms. Dragging the background pans the
/// graph when it is zoomed in.
public final class ViewportGestures {
  /// The zoom exponent per pixel scrolled.
  private static final double WHEEL_ZOOM = 0.004;

  private static final double KEY_ZOOM = 1.5;

  /// The distance an arrow key pans, as a fraction of the view.
  private static final double KEY_PAN = 0.25;

  private final Camera camera;
  private final Node surface;

  /// The last mouse position while panning; otherwise null.
  private @Nullable Point panPoint;

  /// Whether a touchpad gesture is in progress. Not all platforms report such gestures.
  private boolean isTouched;

  public ViewportGestures(Camera camera, Node surface) {
    this.camera = camera;
    this.surface = surface;
    surface.addEventHandler(ScrollEvent.SCROLL_STARTED, any -> isTouched = true);
    surface.addEventHandler(ScrollEvent.SCROLL_FINISHED, any -> isTouched = false);
    surface.addEventHandler(ScrollEvent.SCROLL, this::scroll);
    surface.addEventHandler(ZoomEvent.ZOOM, this::pinch);
    surface.addEventHandler(KeyEvent.KEY_PRESSED, this::key);
    // A filter, so that Shift+arrow pans instead of moving the focus.
    surface.addEventFilter(KeyEvent.KEY_PRESSED, this::panByKey);
  }

  private void scroll(ScrollEvent event) {
    var isSideways = Math.abs(event.getDeltaX()) > Math.abs(event.getDeltaY());
    var isPan = isTouched || event.isInertia() || event.isShiftDown() || isSideways;
    if (isPan && !event.isControlDown()) {
      camera.pan(event.getDeltaX(), event.getDeltaY());
    } else {
      camera.zoom(Math.exp(event.getDeltaY() * WHEEL_ZOOM), new Point(event.getX(), event.getY()));
    }
    event.consume();
  }

  private void pinch(ZoomEvent event) {
    camera.zoom(event.getZoomFactor(), new Point(event.getX(), event.getY()));
    event.consume();
  }

  private void key(KeyEvent event) {
    if (event.isControlDown() || event.isAltDown() || event.isMetaDown()) {
      return;
    }
    switch (event.getCode()) {
      case PLUS, ADD, EQUALS -> camera.zoom(KEY_ZOOM);
      case MINUS, SUBTRACT -> camera.zoom(1 / KEY_ZOOM);
      case DIGIT0, NUMPAD0 -> camera.showAll();
      default -> {
        return;
      }
    }
    event.consume();
  }

  private void panByKey(KeyEvent event) {
    if (event.isShiftDown()
        && event.getCode().isArrowKey()
        && !(event.getTarget() instanceof TextInputControl)) {
      var step = KEY_PAN * Math.min(camera.area().width(), camera.area().height());
      switch (event.getCode()) {
        case LEFT, KP_LEFT -> camera.pan(step, 0);
        case RIGHT, KP_RIGHT -> camera.pan(-step, 0);
        case UP, KP_UP -> camera.pan(0, step);
        default -> camera.pan(0, -step);
      }
      event.consume();
    }
  }

  /// Pans the view if the drag uses the middle button, or if the graph is zoomed in and Shift is
  /// not held. Returns whether the drag was handled.
  public boolean handleDrag(MouseEvent event, Point from) {
    var isMeant =
        event.getButton() == MouseButton.MIDDLE
            || (!camera.viewport().showsAll() && !event.isShiftDown());
    if (panPoint == null && !isMeant) {
      return false;
    }
    var before = panPoint == null ? from : panPoint;
    panPoint = new Point(event.getX(), event.getY());
    camera.pan(panPoint.x() - before.x(), panPoint.y() - before.y());
    surface.setCursor(Cursor.CLOSED_HAND);
    return true;
  }

  public boolean isPanning() {
    return panPoint != null;
  }

  /// Ends panning and returns whether the user was panning.
  public boolean endPan() {
    var wasHeld = panPoint != null;
    panPoint = null;
    return wasHeld;
  }

  /// The cursor for the background: an open hand if the view can be panned.
  public Cursor cursor() {
    return camera.viewport().showsAll() ? Cursor.DEFAULT : Cursor.OPEN_HAND;
  }
}
