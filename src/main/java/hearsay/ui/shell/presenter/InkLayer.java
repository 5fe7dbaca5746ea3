package hearsay.ui.shell.presenter;

import javafx.beans.binding.Bindings;
import javafx.scene.Cursor;
import javafx.scene.Group;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.QuadCurveTo;

/// A transparent overlay for freehand drawing. While the pen is active, the overlay captures all
/// mouse input. JavaFX thread only.
final class InkLayer extends Pane {
  private Path line = new Path();
  private double lastX;
  private double lastY;
  private String colour = "";

  InkLayer() {
    setId("ink");
    setCursor(Cursor.CROSSHAIR);
    addEventHandler(MouseEvent.MOUSE_PRESSED, this::beginStroke);
    addEventHandler(MouseEvent.MOUSE_DRAGGED, this::extendStroke);
    addEventHandler(MouseEvent.MOUSE_RELEASED, this::extendStroke);
  }

  void setColour(String styleClass) {
    colour = styleClass;
  }

  boolean isEmpty() {
    return getChildren().isEmpty();
  }

  void undo() {
    if (!isEmpty()) {
      getChildren().removeLast();
    }
  }

  private void beginStroke(MouseEvent event) {
    if (event.getButton() == MouseButton.PRIMARY) {
      line = new Path(new MoveTo(event.getX(), event.getY()));
      line.getStyleClass().addAll("ink-line", colour);
      // An outline in the background colour keeps the stroke visible over any content.
      var outline = new Path();
      outline.getStyleClass().add("ink-margin");
      Bindings.bindContent(outline.getElements(), line.getElements());
      getChildren().add(new Group(outline, line));
      lineTo(event);
    }
  }

  private void extendStroke(MouseEvent event) {
    if (event.getButton() != MouseButton.PRIMARY) {
      return;
    }
    if (event.isShiftDown()) {
      line.getElements().remove(1, line.getElements().size());
    }
    if (event.isShiftDown() || event.getEventType() == MouseEvent.MOUSE_RELEASED) {
      lineTo(event);
    } else {
      // Smooth the stroke with a curve through the midpoints of the mouse samples.
      var middleX = (lastX + event.getX()) / 2;
      var middleY = (lastY + event.getY()) / 2;
      line.getElements().add(new QuadCurveTo(lastX, lastY, middleX, middleY));
      moved(event);
    }
  }

  private void lineTo(MouseEvent event) {
    line.getElements().add(new LineTo(event.getX(), event.getY()));
    moved(event);
  }

  private void moved(MouseEvent event) {
    lastX = event.getX();
    lastY = event.getY();
  }
}
