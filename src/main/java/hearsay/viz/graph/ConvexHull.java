package hearsay.viz.graph;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The smallest convex polygon around points (Andrew's monotone chain, 1979).
record ConvexHull(List<Point> corners) {
  private static final int ROUNDING_STEPS = 48;

  ConvexHull {
    corners = List.copyOf(corners);
  }

  static ConvexHull of(Collection<Point> points) {
    var sorted =
        points.stream()
            .distinct()
            .sorted(Comparator.comparingDouble(Point::x).thenComparingDouble(Point::y))
            .toList();
    if (sorted.size() < 3) {
      return new ConvexHull(sorted);
    }
    var corners = new ArrayList<>(chain(sorted));
    corners.addAll(chain(sorted.reversed()));
    return new ConvexHull(corners);
  }

  /// The hull of boxes with a margin, its corners rounded by twice that margin as far as the boxes
  /// allow.
  static ConvexHull around(Collection<Box> boxes, double margin) {
    var centers = new HashMap<Double, List<Point>>();
    for (var box : boxes) {
      var inset = Math.min(margin, Math.min(box.width(), box.height()) / 2);
      centers
          .computeIfAbsent(margin + inset, _ -> new ArrayList<>())
          .addAll(cornersOf(box.grown(-inset)));
    }
    // Of equal circles only the outermost count, and they are few of a crowd's.
    var points = new ArrayList<Point>();
    centers.forEach(
        (radius, all) -> {
          for (var at : of(all).corners) {
            for (var i = 0; i < ROUNDING_STEPS; i++) {
              var angle = 2 * Math.PI * (i + 0.5) / ROUNDING_STEPS;
              points.add(
                  new Point(at.x() + radius * Math.cos(angle), at.y() + radius * Math.sin(angle)));
            }
          }
        });
    return of(points);
  }

  private static List<Point> chain(List<Point> points) {
    var chain = new ArrayList<Point>();
    for (var point : points) {
      while (chain.size() >= 2 && turn(chain.get(chain.size() - 2), chain.getLast(), point) <= 0) {
        chain.removeLast();
      }
      chain.add(point);
    }
    chain.removeLast();
    return chain;
  }

  private static double turn(Point from, Point over, Point to) {
    return (over.x() - from.x()) * (to.y() - from.y())
        - (over.y() - from.y()) * (to.x() - from.x());
  }

  /// What of it lies in a box (Sutherland and Hodgman, 1974).
  ConvexHull within(Box box) {
    return beside(Point::x, box.x(), 1)
        .beside(Point::x, box.right(), -1)
        .beside(Point::y, box.y(), 1)
        .beside(Point::y, box.bottom(), -1);
  }

  /// What is left of it where two hulls that overlap meet as soap bubbles do: along the line
  /// through the crossings of their outlines. All of it if that line does not part their middles.
  ///
  /// @param own of which this is a part, @param gap how far it stays from the line
  ConvexHull yielding(ConvexHull own, ConvexHull other, double gap) {
    var crossings =
        own.sides()
            .flatMap(side -> other.sides().filter(side::crosses).map(it -> crossing(side, it)))
            .sorted(Comparator.comparingDouble(Point::x).thenComparingDouble(Point::y))
            .toList();
    if (crossings.size() < 2 || crossings.getFirst().distance(crossings.getLast()) < 1) {
      return this;
    }
    var from = crossings.getFirst();
    var to = crossings.getLast();
    ToDoubleFunction<Point> aside = point -> turn(from, to, point) / from.distance(to);
    var sign = own.side(aside);
    return sign == other.side(aside) ? this : beside(aside, sign * gap, sign);
  }

  /// What is left once a straight cut has taken off a box, as far from some others as it can be.
  /// Empty if no line parts it from them.
  Optional<ConvexHull> sparing(Box spared, List<Box> kept) {
    var inside = kept.stream().flatMap(box -> cornersOf(box).stream()).toList();
    var best = Optional.<ConvexHull>empty();
    var widest = 0.0;
    for (var i = 0; i < ROUNDING_STEPS; i++) {
      var cos = Math.cos(2 * Math.PI * i / ROUNDING_STEPS);
      var sin = Math.sin(2 * Math.PI * i / ROUNDING_STEPS);
      ToDoubleFunction<Point> along = point -> cos * point.x() + sin * point.y();
      var line = cornersOf(spared).stream().mapToDouble(along).min().orElseThrow();
      var room = line - inside.stream().mapToDouble(along).max().orElseThrow();
      if (room > widest) {
        widest = room;
        best = Optional.of(beside(along, line, -1));
      }
    }
    return best;
  }

  private int side(ToDoubleFunction<Point> aside) {
    return corners.stream().mapToDouble(aside).sum() < 0 ? -1 : 1;
  }

  private Stream<Segment> sides() {
    return IntStream.range(0, corners.size())
        .mapToObj(i -> new Segment(corners.get(i), corners.get((i + 1) % corners.size())));
  }

  private static Point crossing(Segment side, Segment other) {
    var before = turn(other.start(), other.end(), side.start());
    return side.at(before / (before - turn(other.start(), other.end(), side.end())));
  }

  /// What of it lies on one side of a line.
  ///
  /// @param sign 1 for the side where coordinates are larger, -1 for the other
  private ConvexHull beside(ToDoubleFunction<Point> along, double line, int sign) {
    var kept = new ArrayList<Point>();
    for (var i = 0; i < corners.size(); i++) {
      var from = corners.get(i);
      var to = corners.get((i + 1) % corners.size());
      var fromBy = sign * (along.applyAsDouble(from) - line);
      var toBy = sign * (along.applyAsDouble(to) - line);
      if (fromBy >= 0) {
        kept.add(from);
      }
      if (fromBy * toBy < 0) {
        kept.add(from.toward(to, fromBy / (fromBy - toBy)));
      }
    }
    return new ConvexHull(kept);
  }

  boolean contains(Point point) {
    for (var i = 0; i < corners.size(); i++) {
      if (turn(corners.get(i), corners.get((i + 1) % corners.size()), point) < 0) {
        return false;
      }
    }
    return corners.size() >= 3;
  }

  /// Whether a box shares any area with the hull: no straight line parts them (separating axis
  /// theorem).
  boolean touches(Box box) {
    return new ConvexHull(cornersOf(box)).touches(this); // its four sides mostly decide
  }

  private static List<Point> cornersOf(Box box) {
    return List.of(
        new Point(box.x(), box.y()),
        new Point(box.right(), box.y()),
        new Point(box.right(), box.bottom()),
        new Point(box.x(), box.bottom()));
  }

  /// The same of another hull.
  boolean touches(ConvexHull other) {
    return !isPartedBySideOf(corners, other.corners) && !isPartedBySideOf(other.corners, corners);
  }

  private static boolean isPartedBySideOf(List<Point> polygon, List<Point> others) {
    for (var i = 0; i < polygon.size(); i++) {
      var from = polygon.get(i);
      var to = polygon.get((i + 1) % polygon.size());
      if (areAllOutside(from, to, others)) {
        return true;
      }
    }
    return false;
  }

  private static boolean areAllOutside(Point from, Point to, List<Point> points) {
    for (var point : points) {
      if (turn(from, to, point) > 0) {
        return false;
      }
    }
    return true;
  }
}
