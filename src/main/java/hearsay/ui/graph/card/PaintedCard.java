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
import hearsay.ui.graph.model.GossipRole;
import hearsay.ui.graph.model.Shade;
import hearsay.ui.graph.model.Slice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A card that looks like a [TinyFace] but is painted as pixels, because controls are too slow for
/// large clusters. [CardModel] documents the record components.
record PaintedCard(
    String name,
    Box box,
    TinyShape shape,
    String value,
    List<Slice> slices,
    boolean isBehind,
    GossipRole role,
    @Nullable Shade shade,
    boolean hasUnconfirmed,
    boolean isArmed) {
  /// The outline width in pixels.
  private static final double LINE = 1.5;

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
        card.tinySlices(),
        card.isBehind(),
        card.role(),
        card.shade(),
        card.hasUnconfirmed(),
        card.armed() != null);
  }

  void paint(Surface surface, Palette palette, boolean isAgreed) {
    if (isArmed) {
      fill(surface, -FRAME, palette.accent());
    }
    if (hasUnconfirmed) {
      box.grown(FRAME / 2).dashes(surface, FRAME, 2 * FRAME, FRAME, palette.cut());
    }
    var face =
        switch (role) {
          case NONE -> isAgreed && shape.valueSize() == 0 ? palette.good() : palette.surface();
          case SPREADING -> palette.spreading();
          case STOPPED -> palette.muted();
        };
    var edge = isBehind ? palette.behindEdge() : palette.link();
    fill(surface, 0, shade == null ? edge : shade.edge(palette));
    fill(surface, LINE, shade != null ? shade.fill(palette) : isBehind ? palette.behind() : face);
    for (var slice : slices) {
      var colour = slice.colour() < 0 ? palette.ink() : palette.node(slice.colour());
      shape.bounds(slice).moved(box.x(), box.y()).draw(surface, LINE, 0, colour);
    }
    if (shape.valueSize() > 0) {
      var isStrong = shade == null ? role != GossipRole.NONE && !isBehind : shade.isStrong();
      var onFace = isStrong ? palette.onNode() : palette.ink();
      var at = shape.valueCenter();
      int ink = hasUnconfirmed ? palette.cutText() : onFace;
      surface.centred(value, box.x() + at.x(), box.y() + at.y(), shape.valueSize(), true, ink);
    }
  }

  /// A node that has stopped spreading has square corners.
  private void fill(Surface surface, double inset, int argb) {
    double corner = role == GossipRole.STOPPED ? LINE : shape.corner();
    box.grown(-inset).draw(surface, Math.max(0, corner - inset), 0, argb);
  }
}
