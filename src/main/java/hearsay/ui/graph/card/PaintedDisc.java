package hearsay.ui.graph.card;

import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.draw.Argb;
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

/// A node disc that looks like [DiscFace] but is painted as pixels, because controls are too slow
/// for large clusters. [CardModel] documents the record components.
///
/// @param valueSize the font size of the value; 0 if the disc is too small to show it
record PaintedDisc(
    String name,
    Box box,
    String value,
    double valueSize,
    List<Slice> slices,
    boolean isBehind,
    GossipRole role,
    @Nullable Shade shade,
    boolean hasUnconfirmed,
    boolean isArmed) {
  /// The radius within which slices are paler, so that text is legible, as a fraction of the
  /// disc's.
  static final double CORE = 0.78;

  private static final double CORE_OPACITY = 0.62;

  /// The side of a stopped node's square, as a fraction of the diameter.
  private static final double SQUARE = 0.88;

  /// The number of dashes in the ring that marks unconfirmed updates.
  private static final int DASHES = 10;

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
        && !card.hasLost()
        && card.content().correction().isEmpty();
  }

  static PaintedDisc of(CardModel card, CardMetrics metrics, Box box) {
    return new PaintedDisc(
        card.name(),
        box,
        Shade.discText(card),
        DiscFace.valueSize(card, metrics),
        card.discSlices(),
        card.isBehind(),
        card.role(),
        card.shade(),
        card.hasUnconfirmed(),
        card.armed() != null);
  }

  void paint(Surface surface, Palette palette, boolean isAgreed) {
    var at = box.center();
    var radius = box.width() / 2;
    if (isArmed) {
      surface.disc(at.x(), at.y(), radius + RING, palette.accent());
    }
    for (var i = 0.0; hasUnconfirmed && i < DASHES; i++) {
      surface.wedge(at.x(), at.y(), radius + RING, i / DASHES, (i + 0.6) / DASHES, palette.cut());
    }
    var current = isAgreed && valueSize == 0 ? palette.good() : palette.surface();
    var face =
        switch (role) {
          case NONE -> current;
          case SPREADING -> palette.spreading();
          case STOPPED -> palette.muted();
        };
    var edge = isBehind ? palette.behindEdge() : palette.muted();
    fill(surface, 0, shade == null ? edge : shade.edge(palette));
    fill(surface, LINE, shade != null ? shade.fill(palette) : isBehind ? palette.behind() : face);
    for (var slice : slices) {
      var colour = slice.colour() < 0 ? palette.ink() : palette.node(slice.colour());
      surface.wedge(at.x(), at.y(), radius, slice.from(), slice.to(), colour);
    }
    if (valueSize > 0) {
      if (!slices.isEmpty()) {
        var core = Argb.faded(current, hasUnconfirmed ? 1 : CORE_OPACITY);
        surface.disc(at.x(), at.y(), CORE * radius, core);
      }
      var isStrong = shade == null ? role != GossipRole.NONE && !isBehind : shade.isStrong();
      var onFace = isStrong ? palette.onNode() : palette.ink();
      var ink = hasUnconfirmed ? palette.cutText() : onFace;
      var baseline = at.y() + BASE_LINE * valueSize;
      surface.text(value, at.x(), baseline, Surface.Anchor.MIDDLE, valueSize, true, ink);
    }
  }

  /// Fills the disc, or the square of a node that has stopped.
  private void fill(Surface surface, double inset, int argb) {
    var at = box.center();
    if (role == GossipRole.STOPPED) {
      surface.square(at.x(), at.y(), SQUARE * box.width() / 2 - inset, argb);
    } else {
      surface.disc(at.x(), at.y(), box.width() / 2 - inset, argb);
    }
  }
}
