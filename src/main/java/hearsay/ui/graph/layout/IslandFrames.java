package hearsay.ui.graph.layout;

import hearsay.journal.sides.Seat;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/// Divides an area into islands with gaps between them: side by side, or stacked if it is tall.
final class IslandFrames {
  private static final double MARGIN = 8;

  /// The share of the room that all islands get in equal parts, so that each can hold its heading.
  private static final double EQUAL_SHARE = 0.4;

  // The bounds of the font size in headings, in pixels.
  private static final double MIN_EM = 11;
  private static final double MAX_EM = 44;

  private IslandFrames() {}

  /// Returns the divisions that are worth trying: for cards in two rows, and in one. Each lists its
  /// islands in the arrangement's order.
  static List<List<Island>> candidates(Arrangement wanted, Box area, boolean isStacked) {
    return Stream.<IntUnaryOperator>of(cards -> Math.ceilDiv(cards, 2), cards -> cards)
        .map(weight -> divide(wanted.seats(), wanted.notes(), area, isStacked, weight))
        .distinct()
        .toList();
  }

  /// Divides an area by the `weight` that each island gets for its number of cards.
  static List<Island> divide(
      List<Seat> sides, int notes, Box area, boolean isStacked, IntUnaryOperator weight) {
    var count = sides.size();
    var inner = area.grown(-Math.min(MARGIN, Math.min(area.width(), area.height()) / 10));
    var fitting =
        isStacked
            ? Math.min(area.width() / 22, area.height() / count / 18)
            : Math.min(area.width() / count / 20, area.height() / 24);
    var em = Math.floor(Math.clamp(fitting, MIN_EM, MAX_EM));
    var length = isStacked ? inner.height() : inner.width();
    var gap = Math.min((isStacked ? 2.6 : 5.5) * em, length / (3 * count));
    var room = length - (count - 1) * gap;
    double total = sides.stream().mapToInt(side -> weight.applyAsInt(side.nodes().size())).sum();
    var islands = new ArrayList<Island>();
    var at = 0.0;
    for (var side : sides) {
      var share = weight.applyAsInt(side.nodes().size()) / total;
      var size = room * (EQUAL_SHARE / count + (1 - EQUAL_SHARE) * share);
      var frame =
          isStacked
              ? new Box(inner.x(), inner.y() + at, inner.width(), size)
              : new Box(inner.x() + at, inner.y(), size, inner.height());
      islands.add(new Island(side.index(), side.nodes(), frame, em, notes, 1));
      at += size + gap;
    }
    return islands;
  }
}
