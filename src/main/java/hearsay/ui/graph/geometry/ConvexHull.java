package hearsay.ui.graph.geometry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// The smallest convex polygon that contains a set of points (Andrew's monotone chain, 1979).
public record ConvexHull(List<Point> corners) {
  private static final int ROUNDING_STEPS = 48;

  public ConvexHull {
    corners = List.copyOf(corners);
  }

  public static ConvexHull of(Collection<Point> points) {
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

  /// Builds the convex hull of the boxes, padded by `margin`. The hull's corners are rounded with a
  /// radius of up to twice the margin.
  public static ConvexHull around(Collection<Box> boxes, double margin) {
    var centers = new HashMap<Double, List<Point>>();
    for (var box : boxes) {
      var inset = Math.min(margin, Math.min(box.width(), box.height()) / 2);
      centers
          .computeIfAbsent(margin + inset, _ -> new ArrayList<>())
          .addAll(cornersOf(box.grown(-inset)));
    }
    // Among circles of equal radius, only those centred on the hull's corners matter.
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

  /// Clips the polygon to a box (Sutherland and Hodgman, 1974).
  public ConvexHull clippedTo(Box box) {
    return clipHalfPlane(Point::x, box.x(), 1)
        .clipHalfPlane(Point::x, box.right(), -1)
        .clipHalfPlane(Point::y, box.y(), 1)
        .clipHalfPlane(Point::y, box.bottom(), -1);
  }

  /// Clips the polygon at the coordinate `line`. The part with larger coordinates is kept if `sign`
  /// is 1, and the other part is kept if `sign` is -1.
  private ConvexHull clipHalfPlane(ToDoubleFunction<Point> along, double line, int sign) {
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

  public boolean contains(Box box) {
    return cornersOf(box).stream().allMatch(this::contains);
  }

  public boolean contains(Point point) {
    for (var i = 0; i < corners.size(); i++) {
      if (turn(corners.get(i), corners.get((i + 1) % corners.size()), point) < 0) {
        return false;
      }
    }
    return corners.size() >= 3;
  }

  /// Whether a box overlaps the hull. The check uses the separating axis theorem.
  public boolean touches(Box box) {
    return touches(new ConvexHull(cornersOf(box)));
  }

  public boolean touches(ConvexHull other) {
    return !isSeparatedByEdgeOf(other.corners, corners)
        && !isSeparatedByEdgeOf(corners, other.corners);
  }

  private static List<Point> cornersOf(Box box) {
    return List.of(
        new Point(box.x(), box.y()),
        new Point(box.right(), box.y()),
        new Point(box.right(), box.bottom()),
        new Point(box.x(), box.bottom()));
  }

  private static boolean isSeparatedByEdgeOf(List<Point> polygon, List<Point> others) {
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
