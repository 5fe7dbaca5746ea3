package hearsay.ui.graph.waiting;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Finds a free place for a waiting message: the middle of its link, or else further along the
/// link, or else beside it.
final class ChipLayout {
  private static final int MAX_STEPS = 45;

  /// The cost of a step away from the link, relative to a step along it.
  private static final double SIDEWAYS_COST = 3;

  /// The cost of a step toward the sender. Opposite messages then point away from each other.
  private static final double BACKWARD_COST = 1.5;

  /// Steps along the link (x) and to its right (y), best first.
  private static final List<Point> OFFSETS =
      IntStream.rangeClosed(-MAX_STEPS, MAX_STEPS)
          .boxed()
          .flatMap(
              x -> IntStream.rangeClosed(-MAX_STEPS, MAX_STEPS).mapToObj(y -> new Point(x, -y)))
          .sorted(Comparator.comparingDouble(ChipLayout::cost))
          .toList();

  /// How a message may be placed, in pixels.
  ///
  /// @param gap the least distance from anything else
  /// @param step the distance between the places that are tried
  /// @param reach the greatest distance between the centre of the message and its link
  record Spacing(double gap, double step, double reach) {}

  private ChipLayout() {}

  /// Returns the best place within `area` that is clear of `taken`, if there is one. A message that
  /// must leave its link avoids `otherLinks`, to which it would seem to belong.
  static Optional<Box> place(
      Segment link,
      double width,
      double height,
      Spacing spacing,
      Box area,
      List<Box> taken,
      List<Segment> otherLinks) {
    var middle = link.at(0.5);
    var isPoint = link.length() < 1;
    var dx = spacing.step() * (isPoint ? 1 : (link.end().x() - link.start().x()) / link.length());
    var dy = spacing.step() * (isPoint ? 0 : (link.end().y() - link.start().y()) / link.length());
    var obstacles = new ArrayList<Box>();
    taken.forEach(box -> obstacles.add(box.grown(spacing.gap())));
    for (var offset : OFFSETS) {
      var center =
          new Point(
              middle.x() + offset.x() * dx - offset.y() * dy,
              middle.y() + offset.x() * dy + offset.y() * dx);
      var box = Box.around(center, width, height);
      if (area.contains(box)
          && link.distance(center) <= spacing.reach()
          && isFree(box, obstacles)
          && (link.distance(center) < height / 2
              || otherLinks.stream().noneMatch(it -> it.crosses(box)))) {
        return Optional.of(box);
      }
    }
    return Optional.empty();
  }

  private static double cost(Point offset) {
    return Math.hypot(
        (offset.x() < 0 ? BACKWARD_COST : 1) * offset.x(), SIDEWAYS_COST * offset.y());
  }

  private static boolean isFree(Box box, List<Box> obstacles) {
    for (var obstacle : obstacles) {
      if (box.overlaps(obstacle)) {
        return false;
      }
    }
    return true;
  }
}
