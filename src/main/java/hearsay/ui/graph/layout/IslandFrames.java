package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.ToDoubleFunction;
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
  /// islands in the arrangement's order, or else as their cards usually stand, so that they move
  /// little.
  static List<List<Island>> candidates(Arrangement wanted, CardPlan usual, Box area) {
    var isStacked = area.height() > area.width();
    ToDoubleFunction<Point> along = isStacked ? Point::y : Point::x;
    var order =
        Comparator.comparingInt(
                (Map.Entry<Integer, Set<String>> side) -> wanted.order().indexOf(side.getKey()))
            .thenComparingLong(side -> middle(side.getValue(), usual, along))
            .thenComparing(Map.Entry::getKey);
    var sorted = wanted.sides().entrySet().stream().sorted(order).toList();
    return Stream.<IntUnaryOperator>of(cards -> Math.ceilDiv(cards, 2), cards -> cards)
        .map(weight -> divide(sorted, wanted.notes(), area, isStacked, weight))
        .distinct()
        .toList();
  }

  private static long middle(Set<String> cards, CardPlan plan, ToDoubleFunction<Point> along) {
    var centers = cards.stream().map(card -> plan.box(card).center());
    return Math.round(centers.mapToDouble(along).average().orElse(0));
  }

  private static List<Island> divide(
      List<Map.Entry<Integer, Set<String>>> sides,
      int notes,
      Box area,
      boolean isStacked,
      IntUnaryOperator weight) {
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
    double total = sides.stream().mapToInt(side -> weight.applyAsInt(side.getValue().size())).sum();
    var islands = new ArrayList<Island>();
    var at = 0.0;
    for (var side : sides) {
      var share = weight.applyAsInt(side.getValue().size()) / total;
      var size = room * (EQUAL_SHARE / count + (1 - EQUAL_SHARE) * share);
      var frame =
          isStacked
              ? new Box(inner.x(), inner.y() + at, inner.width(), size)
              : new Box(inner.x() + at, inner.y(), size, inner.height());
      islands.add(new Island(side.getKey(), side.getValue(), frame, em, notes));
      at += size + gap;
    }
    return islands;
  }
}
