package hearsay.ui.shell.pane;

import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/// The line numbers beside a text area. Each stands at the first row of its line, as the area has
/// wrapped and scrolled it, so the parent must lay out the area first.
final class LineNumbers extends Region {
  private static final PseudoClass MARKED = PseudoClass.getPseudoClass("marked");

  /// The width of a digit, at most, as a fraction of the font's size.
  private static final double DIGIT_WIDTH = 0.65;

  private final TextArea area;
  private final ObservableValue<Integer> markedLine;

  /// The node with which the area's skin draws the whole text.
  private @Nullable Text text;

  /// @param markedLine the line whose number stands out, counted from 1, or 0 for none
  LineNumbers(TextArea area, ObservableValue<Integer> markedLine) {
    this.area = area;
    this.markedLine = markedLine;
    getStyleClass().add("line-numbers");
    markedLine.subscribe((_, _) -> requestLayout());
    findText();
  }

  private void findText() {
    if (area.lookup(".scroll-pane") instanceof ScrollPane pane
        && pane.getContent().lookup(".text") instanceof Text found) {
      text = found;
      found.textProperty().subscribe((_, _) -> requestLayout());
      found.layoutBoundsProperty().subscribe((_, _) -> requestLayout());
      // The area scrolls during a layout pass, which would ignore the request.
      found
          .localToSceneTransformProperty()
          .subscribe((_, _) -> Platform.runLater(this::requestLayout));
    }
  }

  @Override
  protected double computePrefWidth(double height) {
    int digits = Math.max(2, String.valueOf(area.getParagraphs().size()).length());
    return (digits + 1) * DIGIT_WIDTH * area.getFont().getSize();
  }

  @Override
  protected double computePrefHeight(double width) {
    return 0;
  }

  /// Only the numbers in sight have a label.
  @Override
  protected void layoutChildren() {
    if (text == null) {
      return;
    }
    setClip(new Rectangle(getWidth(), getHeight()));
    double top = sceneToLocal(text.localToScene(0, 0)).getY();
    int line = 0;
    int used = 0;
    for (var row : text.getLayoutInfo().getTextLines(false)) {
      if (row.start() == 0 || text.getText().startsWith("\n", row.start() - 1)) {
        line++;
        double y = top + row.bounds().getMinY();
        if (y + row.bounds().getHeight() > 0 && y < getHeight()) {
          var label = label(used++);
          label.setText(String.valueOf(line));
          label.pseudoClassStateChanged(MARKED, line == markedLine.getValue());
          label.resizeRelocate(0, snapPositionY(y), getWidth(), row.bounds().getHeight());
        }
      }
    }
    getChildren().remove(used, getChildren().size());
  }

  private Label label(int index) {
    if (index == getChildren().size()) {
      var label = new Label();
      label.setManaged(false);
      getChildren().add(label);
      label.applyCss();
    }
    return (Label) getChildren().get(index);
  }
}
