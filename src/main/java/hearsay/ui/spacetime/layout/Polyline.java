package hearsay.ui.spacetime.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The course of an arrow: at least two points, from left to right.
public record Polyline(List<Point> points) {
  public Polyline {
    points = List.copyOf(points);
  }

  public static Polyline of(Point... points) {
    return new Polyline(List.of(points));
  }

  public Point start() {
    return points.getFirst();
  }

  public Point end() {
    return points.getLast();
  }

  public double length() {
    double length = 0;
    for (int i = 1; i < points.size(); i++) {
      length += points.get(i - 1).distanceTo(points.get(i));
    }
    return length;
  }

  public double distanceTo(Point point) {
    var nearest = Double.MAX_VALUE;
    for (int i = 1; i < points.size(); i++) {
      nearest = Math.min(nearest, point.distanceTo(points.get(i - 1), points.get(i)));
    }
    return nearest;
  }

  /// Returns the first `length` pixels of this line.
  public Polyline upTo(double length) {
    var kept = new ArrayList<>(List.of(start()));
    var left = Math.max(0, length);
    for (var next : points.subList(1, points.size())) {
      var step = kept.getLast().distanceTo(next);
      if (step > left) {
        kept.add(kept.getLast().towards(next, left / step));
        break;
      }
      kept.add(next);
      left -= step;
    }
    return new Polyline(kept);
  }

  /// Rounds the corners (Chaikin, "An algorithm for high-speed curve generation", 1974).
  Polyline rounded() {
    var line = points;
    for (int round = 0; round < 3; round++) {
      var finer = new ArrayList<>(List.of(start()));
      for (int i = 1; i < line.size() - 1; i++) {
        finer.add(line.get(i).towards(line.get(i - 1), 0.25));
        finer.add(line.get(i).towards(line.get(i + 1), 0.25));
      }
      finer.add(end());
      line = finer;
    }
    return new Polyline(line);
  }

  /// Rounds the corners only within `reach` pixels of each.
  Polyline rounded(double reach) {
    var line = new ArrayList<>(List.of(start()));
    for (int i = 1; i < points.size() - 1; i++) {
      var corner = points.get(i);
      UnaryOperator<Point> near =
          it -> corner.towards(it, Math.min(0.49, reach / corner.distanceTo(it)));
      line.addAll(
          of(near.apply(points.get(i - 1)), corner, near.apply(points.get(i + 1)))
              .rounded()
              .points);
    }
    line.add(end());
    return new Polyline(line);
  }

  /// Returns the part inside the plot, or null if there is none.
  @Nullable Polyline clippedTo(Plot plot) {
    var least = new Point(plot.left(), plot.top());
    var most = new Point(plot.right(), plot.bottom());
    var kept = new ArrayList<Point>();
    for (int i = 1; i < points.size(); i++) {
      var part = clipped(points.get(i - 1), points.get(i), least, most);
      kept.addAll(kept.isEmpty() || part.isEmpty() ? part : part.subList(1, 2));
    }
    return kept.isEmpty() ? null : new Polyline(kept);
  }

  /// Returns the length inside a label that is enlarged by `margin` on every side.
  double lengthWithin(DiagramLabel label, double margin) {
    var least = new Point(label.left() - margin, label.top() - margin);
    var most = new Point(label.left() + label.width() + margin, label.bottom() + margin);
    double total = 0;
    for (int i = 1; i < points.size(); i++) {
      var from = points.get(i - 1);
      var to = points.get(i);
      if (Math.max(from.x(), to.x()) >= least.x() && Math.min(from.x(), to.x()) <= most.x()) {
        var part = clipped(from, to, least, most);
        total += part.isEmpty() ? 0 : part.getFirst().distanceTo(part.getLast());
      }
    }
    return total;
  }

  /// Returns the ends of the part of a segment inside a rectangle, or nothing (Liang and Barsky, "A
  /// new concept and method for line clipping", 1984).
  static List<Point> clipped(Point from, Point to, Point least, Point most) {
    var dx = to.x() - from.x();
    var dy = to.y() - from.y();
    double enters = 0;
    double leaves = 1;
    double[] along = {-dx, dx, -dy, dy};
    double[] room = {
      from.x() - least.x(), most.x() - from.x(), from.y() - least.y(), most.y() - from.y()
    };
    for (var side = 0; side < along.length; side++) {
      if (along[side] == 0) {
        if (room[side] < 0) {
          return List.of();
        }
      } else if (along[side] < 0) {
        enters = Math.max(enters, room[side] / along[side]);
      } else {
        leaves = Math.min(leaves, room[side] / along[side]);
      }
    }
    return enters > leaves
        ? List.of()
        : List.of(from.towards(to, enters), leaves == 1 ? to : from.towards(to, leaves));
  }
}
