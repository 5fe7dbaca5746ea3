package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/// A layout of cards around a ring, clockwise from the top.
///
/// A small cluster lies on a superellipse, whose exponents are chosen for long links that pass
/// behind no card. A larger cluster lies on an ellipse, at equal distances so that neighbours do
/// not overlap. If the cards would be tiny, they zigzag in a band between an outer and an inner
/// ellipse.
final class RingLayout {
  /// The exponents that are tried on each axis, most regular first. Those below 1 push the cards
  /// into the corners.
  private static final List<Double> EXPONENTS = List.of(1.0, 0.85, 1.2, 0.7, 1.45, 0.55, 1.8, 0.4);

  /// How much a link counts if another one passes behind a card.
  static final double HIDDEN_LINK_WEIGHT = 0.3;

  private static final int MAX_ON_SUPERELLIPSE = 12;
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
    if (count == 2) {
      // Side by side, unless the link would be much longer upright.
      var first = 1.5 * radiusX > radiusY ? -0.25 : 0;
      return List.of(full.at(first), full.at(first + 0.5));
    }
    if (count > MAX_ON_SUPERELLIPSE) {
      return cell.width() < TINY_CELL ? band(full, count, cell) : equalSteps(full, count, cell);
    }
    var rings = new ArrayList<List<Point>>();
    // Four cards take the corners. Six may have one or two at the top.
    for (var first : count == 4 ? List.of(-0.5) : count == 6 ? List.of(0.0, -0.5) : List.of(0.0)) {
      for (var across : EXPONENTS) {
        for (var down : EXPONENTS) {
          rings.add(stretched(superellipse(count, first, across, down), full));
        }
      }
    }
    if (count > CardSizes.FEW) {
      rings.add(stretched(equalSteps(full, count, cell), full));
    }
    // Once all links are long enough, the first and most regular ring wins.
    var scores = rings.stream().map(ring -> score(ring, cell)).toList();
    return rings.get(scores.indexOf(Collections.max(scores)));
  }

  /// @param first the position of the first card, in steps from the top
  private static List<Point> superellipse(int count, double first, double across, double down) {
    return IntStream.range(0, count)
        .mapToDouble(i -> 2 * Math.PI * (first + i) / count)
        .mapToObj(angle -> new Point(power(Math.sin(angle), across), -power(Math.cos(angle), down)))
        .toList();
  }

  private static double power(double base, double exponent) {
    return Math.copySign(Math.pow(Math.abs(base), exponent), base);
  }

  /// The length of the shortest link, up to half a card; negative if the cards are too close.
  private static double score(List<Point> ring, Box cell) {
    var nearest = Double.MAX_VALUE;
    for (var i = 0; i < ring.size(); i++) {
      for (var j = 0; j < i; j++) {
        nearest = Math.min(nearest, cells(ring.get(i), ring.get(j), cell));
      }
    }
    if (nearest < 1) {
      return nearest - 1;
    }
    var boxes = ring.stream().map(at -> Box.around(at, cell.width(), cell.height())).toList();
    var length = Math.min(cell.width() / 2, Clearance.shortestLink(boxes));
    var isHidden = ring.size() <= CardSizes.FEW && !Clearance.haveLineOfSight(boxes, 0);
    return isHidden ? HIDDEN_LINK_WEIGHT * length : length;
  }

  /// Scales the points to the ellipse's bounds, which the cards would not always reach.
  private static List<Point> stretched(List<Point> points, Ellipse bounds) {
    var xs = points.stream().mapToDouble(Point::x).summaryStatistics();
    var ys = points.stream().mapToDouble(Point::y).summaryStatistics();
    return points.stream()
        .map(
            at ->
                new Point(
                    bounds.center().x() + bounds.radiusX() * signedFraction(at.x(), xs),
                    bounds.center().y() + bounds.radiusY() * signedFraction(at.y(), ys)))
        .toList();
  }

  /// The position of a value in its range, from −1 to 1.
  private static double signedFraction(double value, DoubleSummaryStatistics range) {
    return 2 * (value - range.getMin()) / Math.max(1e-9, range.getMax() - range.getMin()) - 1;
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

  private record Ellipse(Point center, double radiusX, double radiusY) {
    /// @param turn the fraction of a full turn, clockwise from the top
    Point at(double turn) {
      var angle = 2 * Math.PI * turn;
      return new Point(
          center.x() + radiusX * Math.sin(angle), center.y() - radiusY * Math.cos(angle));
    }
  }
}
