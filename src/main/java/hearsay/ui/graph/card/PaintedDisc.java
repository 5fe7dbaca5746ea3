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
import hearsay.ui.graph.model.StateIdenticon;
import org.jspecify.annotations.Nullable;

/// A node disc that looks like [DiscFace] but is painted as pixels, because controls are too slow
/// for large clusters. [CardModel] documents the record components.
///
/// @param identicon shown instead of the value; null if the value is legible
record PaintedDisc(
    String name,
    Box box,
    String value,
    @Nullable StateIdenticon identicon,
    boolean isAhead,
    int group,
    boolean isArmed) {
  /// The normal outline width in pixels. During a partition, `GROUP_LINE` (in ems) is used instead.
  private static final double LINE = 1.5;

  private static final double GROUP_LINE = 0.22;

  /// The width of the ring that marks a queued update, in pixels.
  private static final double RING = 3;

  private static final double IDENTICON_EM = 1.57;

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
    var identicon = DiscFace.isReadable(card, metrics) ? null : card.identicon();
    return new PaintedDisc(
        card.name(), box, card.value(), identicon, card.isAhead(), card.group(), card.armed() != 0);
  }

  void paint(Surface surface, Palette palette, double em, boolean isAgreed) {
    var at = box.center();
    var radius = box.width() / 2;
    var face = isAhead ? palette.ink() : palette.surface();
    var line = group >= 0 ? palette.group(group) : isAhead ? face : palette.line();
    var ink = isAhead ? palette.surface() : palette.ink();
    if (isArmed) {
      surface.disc(at.x(), at.y(), radius + RING, palette.accent());
    }
    surface.disc(at.x(), at.y(), radius, line);
    if (line != face) {
      surface.disc(at.x(), at.y(), radius - (group >= 0 ? GROUP_LINE * em : LINE), face);
    }
    if (identicon == null) {
      surface.text(value, at.x(), at.y() + BASE_LINE * em, Surface.Anchor.MIDDLE, em, true, ink);
    } else {
      identicon.paint(surface, at, IDENTICON_EM * em, isAgreed ? palette.good() : ink);
    }
  }
}
