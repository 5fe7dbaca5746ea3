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
import hearsay.ui.graph.model.Fill;
import hearsay.ui.graph.model.GossipRole;

/// A card that looks like a [TinyFace] but is painted as pixels, because controls are too slow for
/// large clusters. [CardModel] documents the record components.
record PaintedCard(
    String name,
    Box box,
    TinyShape shape,
    String value,
    Fill fill,
    int colour,
    boolean isAuthor,
    boolean isSpreading,
    boolean hasStopped,
    boolean hasUnconfirmed,
    boolean isArmed) {
  /// How far the heavier outline of an author or a role reaches out, in pixels.
  private static final double HEAVY = 1.5;

  /// The width of the frame that marks a queued or an unconfirmed update, in pixels.
  private static final double FRAME = 3;

  /// Whether a painted card can show all of the card's content. The badge for a queued update is
  /// ignored in this check.
  static boolean canRepresent(CardModel card, CardMetrics metrics) {
    return metrics.size() == CardSize.TINY
        && metrics.fit() != CardFit.ROOMY
        && card.lifecycle() == NodeSnapshot.Lifecycle.RUNNING
        && card.highlight().kind() == CardHighlight.Kind.NONE
        && !card.isSelected()
        && !card.hasLost()
        && card.content().correction().isEmpty();
  }

  static PaintedCard of(CardModel card, CardMetrics metrics, Box box) {
    return new PaintedCard(
        card.name(),
        box,
        TinyShape.of(card, metrics),
        card.shortValue(),
        card.fill(),
        card.colour(),
        card.isAuthor(),
        card.isSpreading(),
        card.role() == GossipRole.STOPPED,
        card.hasUnconfirmed(),
        card.armed() != null);
  }

  void paint(Surface surface, Palette palette) {
    if (isArmed) {
      draw(surface, FRAME, palette.accent());
    }
    if (hasUnconfirmed) {
      box.grown(FRAME / 2).dashes(surface, FRAME, 2 * FRAME, FRAME, palette.cut());
    }
    if (isSpreading || hasStopped) {
      draw(surface, HEAVY, isSpreading ? palette.spreading() : palette.ink());
    } else {
      draw(surface, isAuthor ? HEAVY : 0, isAuthor ? palette.node(colour) : palette.link());
    }
    draw(surface, -CardMetrics.OUTLINE, palette.surface());
    fill.paint(surface, palette, box, corner());
    if (shape.valueSize() > 0) {
      var at = shape.valueCenter();
      surface.centred(
          value, box.x() + at.x(), box.y() + at.y(), shape.valueSize(), true, palette.ink());
    }
  }

  private void draw(Surface surface, double margin, int argb) {
    box.grown(margin).draw(surface, hasStopped ? 0 : Math.max(0, corner() + margin), 0, argb);
  }

  private double corner() {
    return hasStopped ? 0 : shape.corner();
  }
}
