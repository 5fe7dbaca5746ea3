package hearsay.ui.graph.card;

import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.style.Styles;
import javafx.scene.control.Label;

/// The name on a card. It shrinks to fit, and has its short form only if it would then be
/// illegible. JavaFX thread only.
final class NameChip extends Label {
  static final double CHARACTER_EM = 0.6;

  /// The smallest font for a whole name, in pixels.
  private static final double MIN_SIZE = 8;

  NameChip() {
    getStyleClass().addAll("name", "name-chip");
  }

  /// @param characters the room, in characters of average width
  void show(CardModel model, CardMetrics metrics, int characters) {
    var usual = usualEms(metrics) * metrics.em();
    var width = characters * CHARACTER_EM * usual;
    var fitsWhole = width / FittedText.ems(model.title(), true) >= Math.min(usual, MIN_SIZE);
    setText(fitsWhole ? model.title() : model.shortNames().in(model.title()));
    var size = width / FittedText.ems(getText(), true);
    setStyle(size < usual ? Styles.fontSize(Math.floor(size)) : "");
  }

  /// The font size that `cards.css` gives to a name.
  private static double usualEms(CardMetrics metrics) {
    return metrics.size() == CardSize.SMALL
        ? 1
        : switch (metrics.fit()) {
          case ROOMY -> 1.2;
          case TIGHT -> 1.1;
          case DENSE -> 1;
        };
  }
}
