package hearsay.ui.graph.card;

import hearsay.base.text.ShortNames;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.draw.TextLines;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;

/// One line of text whose font shrinks until it fits a width. JavaFX thread only.
final class FittedText extends ShapedText {
  private static final double RULER_SIZE = 100;
  private static final Font REGULAR = font(false, RULER_SIZE);
  private static final Font BOLD = font(true, RULER_SIZE);

  /// The distance from the middle of a line to its baseline, in em.
  private static final double BASELINE = 0.36;

  /// The factor by which a name may shrink before its short form replaces it.
  private static final double MIN_SCALE = 0.75;

  private final ObjectProperty<Font> fitted = new SimpleObjectProperty<>(Font.getDefault());

  FittedText() {
    face().getStyleClass().add("cart-text");
    setManaged(false);
    // CSS leaves a bound property alone. An inline style would match all selectors again.
    face().fontProperty().bind(fitted);
  }

  FittedText(String text, boolean isBold, double x, double middle, double size, double maxWidth) {
    this();
    show(text, isBold, x, middle, size, maxWidth);
  }

  /// @param middle the y coordinate of the middle of the line
  /// @param size the font size if there is enough room, in pixels
  void show(String text, boolean isBold, double x, double middle, double size, double maxWidth) {
    // Whole sizes limit the number of fonts that JavaFX has to cache.
    var pixels = Math.max(1, Math.min(Math.rint(size), Math.floor(maxWidth / ems(text, isBold))));
    var font = font(isBold, pixels);
    if (!font.equals(fitted.get())) {
      fitted.set(font);
    }
    show(text);
    setLayoutX(Math.rint(x));
    setLayoutY(Math.rint(middle + BASELINE * pixels));
  }

  /// Returns a text that would hardly shrink in `room` em as it is, and any other with short names.
  static String fitting(String text, ShortNames names, double room) {
    var brief = names.in(text);
    return brief.equals(text) || MIN_SCALE * ems(text, true) > room ? brief : text;
  }

  private static Font font(boolean isBold, double size) {
    return Font.font("Inter", isBold ? FontWeight.BOLD : FontWeight.NORMAL, size);
  }

  /// Measures a text's width, in em. Unlike a styled node, this needs no CSS pass.
  static double ems(String text, boolean isBold) {
    return Math.max(0.01, TextLines.width(text, isBold ? BOLD : REGULAR) / RULER_SIZE);
  }
}
