package hearsay.ui.spacetime.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Finds the shortest course around rectangles that never runs back in time. It turns only at their
/// corners, so it is a shortest path in their visibility graph. Lengths are in pixels.
final class Detour {
  /// How far outside a corner the course turns, so that it does not count as touching.
  private static final double SLACK = 0.01;

  private record Obstacle(Point least, Point most) {
    Obstacle grown(double by) {
      return new Obstacle(
          new Point(least.x() - by, least.y() - by), new Point(most.x() + by, most.y() + by));
    }

    Stream<Point> corners() {
      return Stream.of(least, most, new Point(least.x(), most.y()), new Point(most.x(), least.y()));
    }

    boolean blocks(Point one, Point other) {
      return !Polyline.clipped(one, other, least, most).isEmpty();
    }
  }

  private final Point from;
  private final Point to;
  private final List<Obstacle> obstacles = new ArrayList<>();

  Detour(Point from, Point to) {
    this.from = from;
    this.to = to;
  }

  void avoid(DiagramLabel label, double margin) {
    avoid(
        new Obstacle(
            new Point(label.left(), label.top()),
            new Point(label.left() + label.width(), label.bottom())),
        margin);
  }

  void avoid(Point point, double margin) {
    avoid(new Obstacle(point, point), margin);
  }

  /// The margin shrinks where it would shut in an end of the course.
  private void avoid(Obstacle obstacle, double margin) {
    var kept = margin;
    for (var end : List.of(from, to)) {
      var beside = Math.max(obstacle.least.x() - end.x(), end.x() - obstacle.most.x());
      if (beside > 0) {
        kept = Math.min(kept, 0.98 * beside);
      } else {
        kept =
            Math.min(kept, Math.max(obstacle.least.y() - end.y(), end.y() - obstacle.most.y()) / 2);
      }
    }
    var grown = obstacle.grown(kept);
    if (grown.most.x() > from.x() && grown.least.x() < to.x()) {
      obstacles.add(grown);
    }
  }

  /// Returns the straight line if no course is free.
  Polyline shortest() {
    var down = Math.signum(to.y() - from.y());
    var points = new ArrayList<>(List.of(from));
    obstacles.stream()
        .flatMap(it -> it.grown(SLACK).corners())
        .filter(it -> it.x() > from.x() && it.x() < to.x())
        .filter(it -> (it.y() - from.y()) * (to.y() - it.y()) > 0)
        .distinct()
        .sorted(Comparator.comparingDouble(Point::x).thenComparingDouble(it -> down * it.y()))
        .forEach(points::add);
    points.add(to);
    var lengths = new double[points.size()];
    var previous = new int[points.size()];
    Arrays.fill(lengths, 1, lengths.length, Double.POSITIVE_INFINITY);
    for (int i = 1; i < points.size(); i++) {
      var end = points.get(i);
      for (int k = 0; k < i; k++) {
        var start = points.get(k);
        var length = lengths[k] + start.distanceTo(end);
        if (length < lengths[i] && obstacles.stream().noneMatch(it -> it.blocks(start, end))) {
          lengths[i] = length;
          previous[i] = k;
        }
      }
    }
    var course = new ArrayList<>(List.of(to));
    for (int i = points.size() - 1; i > 0; i = previous[i]) {
      course.addFirst(points.get(previous[i]));
    }
    return new Polyline(course);
  }
}
