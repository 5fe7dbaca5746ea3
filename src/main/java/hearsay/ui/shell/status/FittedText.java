package hearsay.ui.shell.status;

import hearsay.ui.draw.ShapedText;
import hearsay.ui.draw.TextLines;
import javafx.geometry.Rectangle2D;
import javafx.scene.text.Font;

/// A story's words in any script, wrapped and as large as their box allows. JavaFX thread only.
final class FittedText extends ShapedText {
  private String written = "";

  FittedText() {
    face().getStyleClass().add("story-words");
    setManaged(false);
  }

  void setWords(String words) {
    written = words;
    face().setAccessibleText(words);
    setAccessibleText(words);
  }

  /// Returns the largest font size up to `largest` at which the words fit into a box.
  int fittingSize(Rectangle2D box, double largest) {
    applyCss();
    var font = face().getFont();
    double ratio = lineHeight() / font.getSize();
    // No larger size can fit, because the text would have a greater area than the box.
    double area = Math.max(1, TextLines.width(written, font) * lineHeight());
    double growth = Math.sqrt(box.getWidth() * box.getHeight() / area);
    int size = (int) Math.max(1, Math.min(largest, growth * font.getSize()));
    for (; size > 1; size--) {
      if (lines(box, size).lines().size() * ratio * size <= box.getHeight()) {
        break;
      }
    }
    return size;
  }

  /// Puts the words in the middle of a box's height, at the side from which they are read.
  void place(Rectangle2D box, int size) {
    face().setStyle("-fx-font-size: " + size + "px;");
    applyCss();
    var lines = lines(box, size);
    show(lines, box.getWidth());
    double height = lines.lines().size() * lineHeight();
    setLayoutX(box.getMinX());
    setLayoutY(
        Math.rint(box.getMinY() + (box.getHeight() - height) / 2) + face().getBaselineOffset());
  }

  private TextLines lines(Rectangle2D box, int size) {
    var font = new Font(face().getFont().getName(), size);
    return TextLines.wrapped(written, font, box.getWidth(), Integer.MAX_VALUE);
  }
}
