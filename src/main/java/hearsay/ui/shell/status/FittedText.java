package hearsay.ui.shell.status;

import hearsay.ui.control.LineBreaks;
import java.text.Bidi;
import javafx.css.PseudoClass;
import javafx.geometry.NodeOrientation;
import javafx.geometry.Rectangle2D;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// A story's words in any script, wrapped and as large as their box allows. JavaFX thread only.
final class FittedText extends Text {
  private static final PseudoClass BIDI = PseudoClass.getPseudoClass("bidi");

  private String written = "";

  FittedText() {
    getStyleClass().add("story-words");
    setManaged(false);
  }

  void setWords(String words) {
    written = words;
    setAccessibleText(words);
    var bidi = new Bidi(words, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT);
    pseudoClassStateChanged(BIDI, !bidi.isLeftToRight());
    setNodeOrientation(
        bidi.baseIsLeftToRight() ? NodeOrientation.LEFT_TO_RIGHT : NodeOrientation.RIGHT_TO_LEFT);
  }

  /// Returns the largest font size up to `largest` at which the words fit into a box.
  int fittingSize(Rectangle2D box, double largest) {
    applyCss();
    var ruler = new Text(written);
    ruler.setFont(getFont());
    // No larger size can fit, because the text would have a greater area than the box.
    var line = ruler.getLayoutBounds();
    double growth =
        Math.sqrt(
            box.getWidth() * box.getHeight() / Math.max(1, line.getWidth() * line.getHeight()));
    int size = (int) Math.max(1, Math.min(largest, growth * getFont().getSize()));
    for (; size > 1; size--) {
      ruler.setFont(new Font(getFont().getName(), size));
      ruler.setText(LineBreaks.wrap(written, ruler.getFont(), box.getWidth()));
      if (ruler.getLayoutBounds().getHeight() <= box.getHeight()) {
        break;
      }
    }
    return size;
  }

  /// Puts the words in the middle of a box's height, at the side from which they are read.
  void place(Rectangle2D box, int size) {
    setText(LineBreaks.wrap(written, new Font(getFont().getName(), size), box.getWidth()));
    setStyle("-fx-font-size: " + size + "px;");
    applyCss();
    var bounds = getLayoutBounds();
    relocate(
        getNodeOrientation() == NodeOrientation.RIGHT_TO_LEFT
            ? box.getMaxX() - bounds.getWidth()
            : box.getMinX(),
        Math.rint(box.getMinY() + (box.getHeight() - bounds.getHeight()) / 2));
  }
}
