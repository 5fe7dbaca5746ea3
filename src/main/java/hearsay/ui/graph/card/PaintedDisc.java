package hearsay.ui.graph.card;

import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardHighlight;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;

/// A node disc that looks like [DiscFace] but is painted as pixels, because controls are too slow
/// for large clusters. [CardModel] documents the record components.
///
/// @param valueSize the font size of the value; 0 if the disc is too small to show it
record PaintedDisc(
    String name, Box box, String value, double valueSize, boolean isAhead, boolean isArmed) {
  /// The outline width in pixels.
  private static final double LINE = 1.5;

  /// The width of the ring that marks a queued update, in pixels.
  private static final double RING = 3;

  /// The distance from the centre of the digits to their baseline, in em.
  private static final double BASE_LINE = 0.36;

  /// Whether a painted disc can show all of the card's content. The badge for a queued update is
  /// ignored in this check.
  static boolean canRepresent(CardModel card, CardMetrics metrics) {
    return metrics.size() == CardSize.DOT
        && metrics.fit() != CardFit.ROOMY
        && card.lifecycle() == NodeSnapshot.Lifecycle.RUNNING
        && card.highlight().kind() == CardHighlight.Kind.NONE
        && !card.isSelected()
        && !card.hasLost();
  }

  static PaintedDisc of(CardModel card, CardMetrics metrics, Box box) {
    return new PaintedDisc(
        card.name(),
        box,
        card.value(),
        DiscFace.valueSize(card, metrics),
        card.isAhead(),
        card.armed() != 0);
  }

  void paint(Surface surface, Palette palette, boolean isAgreed) {
    var at = box.center();
    var radius = box.width() / 2;
    var face =
        isAhead ? palette.ink() : isAgreed && valueSize == 0 ? palette.good() : palette.surface();
    var line = isAhead ? face : palette.muted();
    var ink = isAhead ? palette.surface() : palette.ink();
    if (isArmed) {
      surface.disc(at.x(), at.y(), radius + RING, palette.accent());
    }
    surface.disc(at.x(), at.y(), radius, line);
    if (line != face) {
      surface.disc(at.x(), at.y(), radius - LINE, face);
    }
    if (valueSize > 0) {
      var baseline = at.y() + BASE_LINE * valueSize;
      surface.text(value, at.x(), baseline, Surface.Anchor.MIDDLE, valueSize, true, ink);
    }
  }
}
