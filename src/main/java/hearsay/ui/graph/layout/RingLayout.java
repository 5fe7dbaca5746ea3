package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A layout of cards on an ellipse, clockwise from the top.
///
/// In a small cluster, cards are spaced at equal angles. In a larger cluster, they are spaced at
/// equal distances so that neighbours do not overlap. If the cards would be tiny, they zigzag in a
/// band between an outer and an inner ellipse.
final class RingLayout {
  /// The ellipse's maximum aspect ratio in a small cluster. The limit avoids a large empty centre.
  private static final double MAX_ASPECT = 2.3;

  /// The minimum horizontal radius, in card widths. It keeps links long enough for a message dot.
  private static final double LEAST_RADIUS = 1.8;

  private static final int FEW = 9;
  private static final int SAMPLES = 2_880;

  /// Cards narrower than this many pixels, including their gap, zigzag between two ellipses.
  private static final double TINY_CELL = 18;

  /// The minimum size of a zigzag layout's inner ellipse, as a fraction of the outer ellipse.
  private static final double MIN_INNER_FRACTION = 0.35;

  private RingLayout() {}

  /// @param cell the size of a card including its gap
  static List<Point> centers(int count, double width, double height, Box cell) {
    var center = new Point(width / 2, height / 2);
    if (count == 1) {
      return List.of(center);
    }
    var radiusX = Math.max(0, (width - cell.width()) / 2);
    var radiusY = Math.max(0, (height - cell.height()) / 2);
    var full = new Ellipse(center, radiusX, radiusY);
    if (count > FEW) {
      return cell.width() < TINY_CELL ? band(full, count, cell) : equalSteps(full, count, cell);
    }
    var round =
        new Ellipse(
            center,
            Math.min(radiusX, Math.max(LEAST_RADIUS * cell.width(), MAX_ASPECT * radiusY)),
            Math.min(radiusY, Math.max(cell.height(), MAX_ASPECT * radiusX)));
    return Stream.of(round, full)
        .map(ellipse -> equalAngles(ellipse, count))
        .map(even -> count == 5 ? withRaisedSides(even, cell) : even)
        .filter(even -> isClear(even, cell))
        .findFirst()
        .orElseGet(() -> equalSteps(round, count, cell));
  }

  private static List<Point> equalAngles(Ellipse ellipse, int count) {
    // Two cards go side by side, since the area is usually wide.
    var first = count == 2 ? -0.25 : 0;
    var centers = new ArrayList<Point>();
    for (var i = 0; i < count; i++) {
      centers.add(ellipse.at(first + (double) i / count));
    }
    return count == 2 ? centers : fullHeight(centers, ellipse);
  }

  /// Moves the left and right cards of a five-card ring up, away from the bottom two cards. The
  /// movement is limited so that the link between the moved cards does not pass behind the top
  /// card.
  private static List<Point> withRaisedSides(List<Point> five, Box cell) {
    var highest = five.getFirst().y() + cell.height() / 2;
    var clear = five.get(2).y() - cell.height() - 1;
    var y = Math.max(highest, Math.min(five.get(1).y(), clear));
    var raised = new ArrayList<>(five);
    raised.set(1, new Point(five.get(1).x(), y));
    raised.set(4, new Point(five.get(4).x(), y));
    return raised;
  }

  /// Stretches the ring to the full height. A ring with an odd number of cards has no card at its
  /// lowest point, so it would otherwise leave space unused.
  private static List<Point> fullHeight(List<Point> centers, Ellipse ellipse) {
    var top = ellipse.center().y() - ellipse.radiusY();
    var lowest = centers.stream().mapToDouble(Point::y).max().orElse(top);
    var stretch = lowest > top ? 2 * ellipse.radiusY() / (lowest - top) : 1;
    return centers.stream()
        .map(center -> new Point(center.x(), top + (center.y() - top) * stretch))
        .toList();
  }

  private static List<Point> band(Ellipse outer, int count, Box cell) {
    var around = arcLengths(outer, cell)[SAMPLES];
    var step = Math.max(cell.width() / outer.radiusX(), cell.height() / outer.radiusY());
    for (var thick = 1; 1 - (thick - 1) * step >= MIN_INNER_FRACTION; thick++) {
      // An even number of spokes, so that the zigzag closes.
      var spokes = 2 * ((count + 2 * thick - 1) / (2 * thick));
      if (around * (1 - (thick - 1) * step) >= spokes) {
        return zigzag(equalSteps(outer, spokes, cell), outer.center(), count, step);
      }
    }
    return equalSteps(outer, count, cell);
  }

  /// @param ends the point on the outer ellipse for each radial line of cards
  private static List<Point> zigzag(List<Point> ends, Point center, int count, double step) {
    var centers = new ArrayList<Point>();
    for (var spoke = 0; spoke < ends.size(); spoke++) {
      var length = (spoke + 1) * count / ends.size() - spoke * count / ends.size();
      for (var i = 0; i < length; i++) {
        var steps = spoke % 2 == 0 ? i : length - 1 - i;
        centers.add(ends.get(spoke).toward(center, steps * step));
      }
    }
    return centers;
  }

  /// The cumulative arc length at each sample point of the ellipse, in multiples of the card size.
  private static double[] arcLengths(Ellipse ellipse, Box cell) {
    var arcLengths = new double[SAMPLES + 1];
    for (var i = 1; i <= SAMPLES; i++) {
      var from = ellipse.at((i - 1.0) / SAMPLES);
      var to = ellipse.at((double) i / SAMPLES);
      arcLengths[i] = arcLengths[i - 1] + cells(from, to, cell);
    }
    return arcLengths;
  }

  private static List<Point> equalSteps(Ellipse ellipse, int count, Box cell) {
    var arcLengths = arcLengths(ellipse, cell);
    var centers = new ArrayList<Point>();
    var sample = 0;
    for (var i = 0; i < count; i++) {
      while (arcLengths[sample] < arcLengths[SAMPLES] * i / count) {
        sample++;
      }
      centers.add(ellipse.at((double) sample / SAMPLES));
    }
    return centers;
  }

  private static double cells(Point from, Point to, Box cell) {
    return Math.max(
        Math.abs(to.x() - from.x()) / cell.width(), Math.abs(to.y() - from.y()) / cell.height());
  }

  private static boolean isClear(List<Point> centers, Box cell) {
    for (var i = 0; i < centers.size(); i++) {
      if (cells(centers.get(i), centers.get((i + 1) % centers.size()), cell) < 1) {
        return false;
      }
    }
    return true;
  }

  private record Ellipse(Point center, double radiusX, double radiusY) {
    /// @param turn the fraction of a full turn, clockwise from the top
    Point at(double turn) {
      var angle = 2 * Math.PI * turn;
      return new Point(
          center.x() + radiusX * Math.sin(angle), center.y() - radiusY * Math.cos(angle));
    }
  }
}
