package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A layout of cards on an ellipse, clockwise from the top.
///
/// In a small cluster, cards are spaced at equal angles. In a larger cluster, they are spaced at
/// equal distances so that neighbours do not overlap. If the cards would be tiny, they zigzag in a
/// band between an outer and an inner ellipse.
final class RingLayout {
  /// The ellipse's maximum aspect ratio in a small cluster. The limit avoids a large empty centre.
  private static final double MAX_ASPECT = 2.8;

  /// The minimum horizontal radius, in card widths. It keeps links long enough for a message dot.
  private static final double LEAST_RADIUS = 1.8;

  /// How far the side cards of a five-card ring should lie below the top card, in card heights. At
  /// this distance, a message between them passes clear of the top card.
  private static final double SIDE_DROP = 0.62;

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
        .map(even -> count == 5 ? withLongLinks(even, cell) : even)
        .filter(even -> isClear(even, cell))
        .findFirst()
        .orElseGet(
            () ->
                count == 6 && 2 * radiusY / 3 > 0.9 * cell.height()
                    ? fourRows(full)
                    : equalSteps(round, count, cell));
  }

  /// Six cards in four evenly spaced rows, for an area too narrow for three cards side by side.
  private static List<Point> fourRows(Ellipse ellipse) {
    var side = Math.acos(1.0 / 3) / (2 * Math.PI);
    return Stream.of(0.0, side, 0.5 - side, 0.5, 0.5 + side, 1 - side).map(ellipse::at).toList();
  }

  private static List<Point> equalAngles(Ellipse ellipse, int count) {
    // Two cards go side by side, since the area is usually wide.
    var first = count == 2 ? -0.25 : 0;
    var centers = new ArrayList<Point>();
    for (var i = 0; i < count; i++) {
      centers.add(ellipse.at(first + (double) i / count));
    }
    return count == 2 ? centers : stretched(centers, ellipse);
  }

  /// Adjusts a five-card ring so that its shortest link is as long as possible. The side cards move
  /// up or down, and the bottom cards move apart.
  private static List<Point> withLongLinks(List<Point> five, Box cell) {
    var top = five.getFirst();
    var side = five.get(1);
    var bottom = five.get(2);
    var lowest = Math.max(top.y() + cell.height() / 2, bottom.y() - cell.height() - 1);
    var highest = Math.min(lowest, top.y() + SIDE_DROP * cell.height());
    var candidates = new ArrayList<List<Point>>();
    for (var spread : List.of(0.0, 0.2, 0.4, 0.6)) {
      for (var drop : List.of(0.38, 0.34, 0.42, 0.3, 0.46, 0.26, 0.5)) {
        var y = Math.clamp(top.toward(bottom, drop).y(), highest, lowest);
        var x = bottom.toward(side, spread).x();
        candidates.add(
            List.of(
                top,
                new Point(side.x(), y),
                new Point(x, bottom.y()),
                new Point(2 * top.x() - x, bottom.y()),
                new Point(five.getLast().x(), y)));
      }
    }
    // Once all links are long enough, the first and most regular candidate wins.
    return Collections.max(
        candidates,
        Comparator.comparingDouble(ring -> Math.min(cell.width() / 2, shortestLink(ring, cell))));
  }

  private static double shortestLink(List<Point> ring, Box cell) {
    var boxes = ring.stream().map(at -> Box.around(at, cell.width(), cell.height())).toList();
    return isClear(ring, cell) ? Clearance.shortestLink(boxes) : 0;
  }

  /// Stretches the ring to the ellipse's bounds, which the cards would not always reach.
  private static List<Point> stretched(List<Point> centers, Ellipse ellipse) {
    var top = ellipse.center().y() - ellipse.radiusY();
    var lowest = centers.stream().mapToDouble(Point::y).max().orElse(top);
    var stretch = lowest > top ? 2 * ellipse.radiusY() / (lowest - top) : 1;
    var middle = ellipse.center().x();
    var rightmost = centers.stream().mapToDouble(Point::x).max().orElse(middle);
    var widen = rightmost > middle ? ellipse.radiusX() / (rightmost - middle) : 1;
    return centers.stream()
        .map(
            center ->
                new Point(
                    middle + (center.x() - middle) * widen, top + (center.y() - top) * stretch))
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
