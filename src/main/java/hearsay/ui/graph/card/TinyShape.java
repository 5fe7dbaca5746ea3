package hearsay.ui.graph.card;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;

/// Where the parts of a tiny card stand, relative to its top left corner and in pixels. [TinyFace]
/// and [PaintedCard] both draw from it.
///
/// @param valueSize the font size of the value; 0 if the card is too small to show it
record TinyShape(double side, double corner, boolean isNamed, double valueSize) {
  private static final int MOST_DIGITS = 3;

  /// The diameter that − and + have if the card allows it, in pixels.
  private static final double BUTTON = 20;

  /// How far − and + reach over the edge, in sides. Cards stand at least 0.15 sides apart.
  private static final double OVERHANG = 0.12;

  static TinyShape of(CardModel card, CardMetrics metrics) {
    boolean isNamed = metrics.fit() == CardFit.ROOMY;
    int length = card.shortValue().length();
    double size = metrics.em() * Math.min(1, (double) MOST_DIGITS / length);
    double ofShortValue = (isNamed ? 0.46 : 0.56) * metrics.width();
    return new TinyShape(
        metrics.width(),
        metrics.corner(),
        isNamed,
        size < CardMetrics.SMALLEST_VALUE ? 0 : length < MOST_DIGITS ? ofShortValue : size);
  }

  /// The line that holds the name and the version.
  Box header() {
    return new Box(0.08 * side, 0.05 * side, 0.84 * side, 0.3 * side);
  }

  Point valueCenter() {
    return new Point(side / 2, (isNamed ? 0.62 : 0.5) * side);
  }

  /// The buttons stand on the lower corners, and leave the middle of the card free.
  Box button(boolean isPlus) {
    double size = Math.clamp(BUTTON, 0.42 * side, 0.58 * side);
    double far = (1 + OVERHANG) * side - size;
    return new Box(isPlus ? far : -OVERHANG * side, far, size, size);
  }
}
