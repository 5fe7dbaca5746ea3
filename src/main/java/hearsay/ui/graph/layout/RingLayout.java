package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

  /// Among many cards, longer links are not worth a squarer ring, in which links overlap. In
  /// pixels.
  private static final double LONG_AMONG_MANY = 45;

  private static final List<Point> UNIT_CIRCLE = superellipse(SAMPLES, 0, 1, 1);

  /// The candidate rings by card count. They span −1 to 1, so they serve every area and card size.
  private static final Map<Integer, List<List<Point>>> UNIT_RINGS = new ConcurrentHashMap<>();

  private static final Map<Integer, List<List<Point>>> UNIT_ARCS = new ConcurrentHashMap<>();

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
      var first = 1.5 * radiusX > radiusY ? 3 * SAMPLES / 4 : 0;
      return List.of(full.sample(first), full.sample(first + SAMPLES / 2));
    }
    if (count > MAX_ON_SUPERELLIPSE) {
      return cell.width() < TINY_CELL ? band(full, count, cell) : equalSteps(full, count, cell);
    }
    var rings = new ArrayList<>(UNIT_RINGS.computeIfAbsent(count, RingLayout::unitRings));
    if (count > CardSizes.FEW) {
      rings.add(normalized(equalSteps(full, count, cell)));
      rings.add(normalized(equalSteps(full, count, cell.grown(LONG_AMONG_MANY / 2))));
    }
    return best(rings, full, cell);
  }

  /// Lays out three or more cards on half a ring, clockwise from the bottom right to the top right.
  static List<Point> arc(int count, double width, double height, Box cell) {
    var center = new Point(width / 2, height / 2);
    var radiusX = Math.max(0, (width - cell.width()) / 2);
    var radiusY = Math.max(0, (height - cell.height()) / 2);
    var arcs = UNIT_ARCS.computeIfAbsent(count, RingLayout::unitArcs);
    return best(arcs, new Ellipse(center, radiusX, radiusY), cell);
  }

  private static List<List<Point>> unitArcs(int count) {
    var whole = 2 * (count - 1);
    var arcs = new ArrayList<List<Point>>();
    for (var across : EXPONENTS) {
      for (var down : EXPONENTS) {
        arcs.add(normalized(superellipse(whole, count - 1, across, down / 2).subList(0, count)));
      }
    }
    return List.copyOf(arcs);
  }

  private static List<List<Point>> unitRings(int count) {
    var rings = new ArrayList<List<Point>>();
    // Four cards take the corners. Other even counts may have one or two at the top.
    for (var first :
        count == 4 ? List.of(-0.5) : count % 2 == 0 ? List.of(0.0, -0.5) : List.of(0.0)) {
      for (var across : EXPONENTS) {
        for (var down : EXPONENTS) {
          rings.add(normalized(superellipse(count, first, across, down)));
        }
      }
    }
    return List.copyOf(rings);
  }

  /// The ring whose shortest link is longest. Once links are long enough, the first ring wins.
  private static List<Point> best(List<List<Point>> unitRings, Ellipse bounds, Box cell) {
    var enough = unitRings.getFirst().size() > CardSizes.FEW ? LONG_AMONG_MANY : cell.width() / 2;
    List<Point> best = List.of();
    var bestScore = Double.NEGATIVE_INFINITY;
    for (var i = 0; i < unitRings.size() && bestScore < enough; i++) {
      var ring = new ArrayList<>(unitRings.get(i));
      ring.replaceAll(bounds::at);
      var score = score(ring, cell, enough, bestScore);
      if (score > bestScore) {
        best = ring;
        bestScore = score;
      }
    }
    return best;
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

  /// The length of the shortest link, up to `enough`; negative if the cards are too close. Scoring
  /// stops as soon as the result cannot exceed `toBeat`, so neighbours are measured first.
  private static double score(List<Point> ring, Box cell, double enough, double toBeat) {
    var score = enough;
    for (var apart = 1; apart <= ring.size() / 2; apart++) {
      for (var i = 0; i < ring.size() && score > toBeat; i++) {
        var from = ring.get(i);
        var to = ring.get((i + apart) % ring.size());
        var cells = cells(from, to, cell);
        var length =
            cells < 1 ? cells - 1 : Segment.between(box(from, cell), box(to, cell)).length();
        score = Math.min(score, length);
      }
    }
    var isHidden =
        score > Math.max(0, toBeat)
            && ring.size() <= CardSizes.FEW
            && !Clearance.haveLineOfSight(ring.stream().map(at -> box(at, cell)).toList(), 0);
    return isHidden ? HIDDEN_LINK_WEIGHT * score : score;
  }

  private static Box box(Point center, Box cell) {
    return Box.around(center, cell.width(), cell.height());
  }

  /// Scales the points to span −1 to 1 on both axes, so that the cards reach the area's edges.
  private static List<Point> normalized(List<Point> points) {
    var xs = points.stream().mapToDouble(Point::x).summaryStatistics();
    var ys = points.stream().mapToDouble(Point::y).summaryStatistics();
    return points.stream()
        .map(at -> new Point(signedFraction(at.x(), xs), signedFraction(at.y(), ys)))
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
      arcLengths[i] = arcLengths[i - 1] + cells(ellipse.sample(i - 1), ellipse.sample(i), cell);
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
      centers.add(ellipse.sample(sample));
    }
    return centers;
  }

  private static double cells(Point from, Point to, Box cell) {
    return Math.max(
        Math.abs(to.x() - from.x()) / cell.width(), Math.abs(to.y() - from.y()) / cell.height());
  }

  private record Ellipse(Point center, double radiusX, double radiusY) {
    /// @param index counts clockwise from the top, with `SAMPLES` for a full turn
    Point sample(int index) {
      return at(UNIT_CIRCLE.get(index % SAMPLES));
    }

    Point at(Point unit) {
      return new Point(center.x() + radiusX * unit.x(), center.y() + radiusY * unit.y());
    }
  }
}
