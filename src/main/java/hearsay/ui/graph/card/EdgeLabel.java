package hearsay.ui.graph.card;

import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.style.Styles;
import javafx.scene.control.Label;

/// A label on the top or bottom edge of a card. Its font shrinks until it is about as wide as the
/// card, so that it neither covers a neighbour nor leaves the screen.
final class EdgeLabel extends Label {
  /// How much wider than its card the label may be, in the card's em.
  private static final double OVERHANG = 1;

  /// The style sheet's padding on both sides together, with room for rounding, in the label's em.
  private static final double PADDING = 1.4;

  /// The smallest font size, in the card's em. A text that still does not fit is truncated.
  private static final double MIN_FONT = 0.65;

  EdgeLabel(String styleClass, String id) {
    getStyleClass().add(styleClass);
    setId(id);
  }

  /// Shows a text, or hides the label if the text is empty.
  ///
  /// @param font the font size if there is enough room, in the card's em
  void show(String text, double font, CardMetrics card) {
    setText(text);
    if (!text.isEmpty()) {
      var em = card.em();
      setMaxWidth(card.size() == CardSize.TINY ? Double.MAX_VALUE : card.width() + OVERHANG * em);
      var fitting = getMaxWidth() / (FittedText.ems(text, true) + PADDING);
      setStyle(Styles.fontSize(Math.clamp(Math.floor(fitting), MIN_FONT * em, font * em)));
    }
    setVisible(!text.isEmpty());
  }

  /// Centres the label on an edge, at whole pixels, because JavaFX renders fractional edges
  /// slightly differently each time.
  ///
  /// @param above the fraction of the label that lies above the edge
  void center(double cardWidth, double edgeY, double above) {
    if (isVisible()) {
      resize(Math.ceil(Math.min(getMaxWidth(), prefWidth(-1))), Math.ceil(prefHeight(-1)));
      relocate(Math.rint((cardWidth - getWidth()) / 2), Math.rint(edgeY - getHeight() * above));
    }
  }
}
