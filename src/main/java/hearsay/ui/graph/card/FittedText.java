package hearsay.ui.graph.card;

import hearsay.ui.graph.style.Styles;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/// One line of text whose font shrinks until it fits a width. JavaFX thread only.
final class FittedText extends Text {
  private static final double RULER_SIZE = 100;
  private static final Text REGULAR = ruler(FontWeight.NORMAL);
  private static final Text BOLD = ruler(FontWeight.BOLD);

  /// The distance from the middle of a line to its baseline, in em.
  private static final double BASELINE = 0.36;

  private final double width;

  /// @param middle the y coordinate of the middle of the line
  /// @param size the font size if there is enough room, in pixels
  FittedText(String text, boolean isBold, double x, double middle, double size, double maxWidth) {
    super(text);
    // Whole sizes limit the number of fonts that JavaFX has to cache.
    var fitted = Math.max(1, Math.min(Math.rint(size), Math.floor(maxWidth / ems(text, isBold))));
    width = fitted * ems(text, isBold);
    getStyleClass().add("cart-text");
    setStyle(Styles.fontSize(fitted) + (isBold ? "-fx-font-weight: bold;" : ""));
    setManaged(false);
    setLayoutX(Math.rint(x));
    setLayoutY(Math.rint(middle + BASELINE * fitted));
  }

  double width() {
    return width;
  }

  private static Text ruler(FontWeight weight) {
    var ruler = new Text();
    ruler.setFont(Font.font("Inter", weight, RULER_SIZE));
    return ruler;
  }

  /// Measures a text's width, in em. Unlike a styled node, this needs no CSS pass.
  static double ems(String text, boolean isBold) {
    var ruler = isBold ? BOLD : REGULAR;
    ruler.setText(text);
    return Math.max(0.01, ruler.getLayoutBounds().getWidth() / RULER_SIZE);
  }
}
