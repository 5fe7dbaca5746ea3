package hearsay.ui.graph.link;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds a straight drag that divides the cards into two sides and keeps clear of them. If a crowd
/// has no straight lane, the drag grazes the cards as little as it can.
public final class SplittingStroke {
  private static final int DIRECTIONS = 360;

  /// The least share of the cards on either side.
  private static final double MIN_SHARE = 0.2;

  /// The width in pixels of a lane that is wide enough, so that balance and direction decide.
  private static final double WIDE_LANE = 32;

  /// The points whose dot product with `normal` is `offset`.
  private record Lane(Point normal, double offset, double score) {}

  private SplittingStroke() {}

  /// Returns the stroke from top to bottom, within the bounds of the cards; empty if there are
  /// fewer than two cards.
  public static Optional<Segment> among(Collection<Box> cards) {
    return IntStream.range(0, DIRECTIONS)
        .mapToDouble(step -> Math.PI * step / DIRECTIONS - Math.PI / 2)
        .boxed()
        .flatMap(tilt -> lanes(cards, tilt))
        .max(Comparator.comparingDouble(Lane::score))
        .map(lane -> stroke(lane, bounds(cards)));
  }

  /// The lanes that lean `tilt` radians from the vertical.
  private static Stream<Lane> lanes(Collection<Box> cards, double tilt) {
    var normal = new Point(Math.cos(tilt), Math.sin(tilt));
    var sorted =
        cards.stream().sorted(Comparator.comparingDouble(it -> dot(it.center(), normal))).toList();
    int count = sorted.size();
    int fewest = Math.max(1, (int) Math.ceil(MIN_SHARE * count));
    // With `k` cards before it, a lane runs from `starts[k]` to `ends[k]`.
    var starts = new double[count + 1];
    var ends = new double[count + 1];
    starts[0] = Double.NEGATIVE_INFINITY;
    ends[count] = Double.POSITIVE_INFINITY;
    for (int k = 0; k < count; k++) {
      starts[k + 1] = Math.max(starts[k], edge(sorted.get(k), normal, 1));
      int back = count - 1 - k;
      ends[back] = Math.min(ends[back + 1], edge(sorted.get(back), normal, -1));
    }
    return IntStream.rangeClosed(fewest, count - fewest)
        .mapToObj(k -> {
          double width = ends[k] - starts[k];
          double imbalance = Math.abs(2.0 * k / count - 1);
          // Any clear lane beats a blocked one.
          double looks = -4 * imbalance - 2 * Math.abs(tilt) + width / 100;
          double score = width > 0 ? Math.min(width, WIDE_LANE) + looks : width - 2 * WIDE_LANE;
          return new Lane(normal, (starts[k] + ends[k]) / 2, score);
        });
  }

  /// How far a card reaches along `direction` (`sign` 1) or against it (−1).
  private static double edge(Box card, Point direction, int sign) {
    double extent =
        card.width() * Math.abs(direction.x()) + card.height() * Math.abs(direction.y());
    return dot(card.center(), direction) + sign * extent / 2;
  }

  private static Box bounds(Collection<Box> cards) {
    var corners = cards.stream().flatMap(it -> it.corners().stream()).toList();
    var x = corners.stream().mapToDouble(Point::x).summaryStatistics();
    var y = corners.stream().mapToDouble(Point::y).summaryStatistics();
    return new Box(x.getMin(), y.getMin(), x.getMax() - x.getMin(), y.getMax() - y.getMin());
  }

  /// The part of a lane's middle line that lies in `bounds`, to the pixel.
  private static Segment stroke(Lane lane, Box bounds) {
    var normal = lane.normal;
    var origin = new Point(normal.x() * lane.offset, normal.y() * lane.offset);
    var unit = new Segment(origin, new Point(origin.x() - normal.y(), origin.y() + normal.x()));
    int reach =
        (int) (Math.abs(bounds.x()) + Math.abs(bounds.y()) + bounds.width() + bounds.height());
    var inside =
        IntStream.rangeClosed(-reach, reach)
            .mapToObj(unit::at)
            .filter(bounds.grown(1)::contains)
            .toList();
    return new Segment(inside.getFirst(), inside.getLast());
  }

  private static double dot(Point one, Point other) {
    return one.x() * other.x() + one.y() * other.y();
  }
}
