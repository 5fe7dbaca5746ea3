package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/// An arrangement of cards that adapts to any area and card size.
@FunctionalInterface
interface Shape {
  /// Returns the centre of each card.
  ///
  /// @param cell the size of a card including its gap
  List<Point> centers(int count, double width, double height, Box cell);

  /// Returns the usual shape of a topology, whose name must be in lower case.
  static Shape of(String topology, int count) {
    return switch (topology) {
      case "grid" -> (cards, width, height, _) -> RowsLayout.grid(cards, width, height);
      case "line" -> RowsLayout::line;
      case "star" -> StarLayout::centers;
      case "ring" -> RingLayout::centers;
      default -> count < SunflowerLayout.MIN_COUNT ? RingLayout::centers : SunflowerLayout::centers;
    };
  }

  /// Returns the shape that puts cards at fractions of the way from the top left to the bottom
  /// right.
  static Shape at(List<Point> fractions) {
    return (_, width, height, cell) ->
        fractions.stream()
            .map(at ->
                new Point(
                    width / 2 + (at.x() - 0.5) * Math.max(0, width - cell.width()),
                    height / 2 + (at.y() - 0.5) * Math.max(0, height - cell.height())))
            .toList();
  }

  /// Returns the shape that stretches the points to fill the area.
  static Shape stretching(List<Point> points) {
    var xs = points.stream().mapToDouble(Point::x).summaryStatistics();
    var ys = points.stream().mapToDouble(Point::y).summaryStatistics();
    return at(
        points.stream().map(at -> new Point(fraction(at.x(), xs), fraction(at.y(), ys))).toList());
  }

  private static double fraction(double value, DoubleSummaryStatistics range) {
    var length = range.getMax() - range.getMin();
    return length < 1 ? 0.5 : (value - range.getMin()) / length;
  }

  /// Returns this shape turned clockwise by quarter turns. The cards stay upright.
  default Shape turned(int quarters) {
    if (quarters % 4 == 0) {
      return this;
    }
    var rest = turned(quarters - 1);
    return (count, width, height, cell) ->
        rest
            .centers(
                count,
                /* width= */ height,
                /* height= */ width,
                new Box(0, 0, /* width= */ cell.height(), /* height= */ cell.width()))
            .stream()
            .map(at -> new Point(width - at.y(), at.x()))
            .toList();
  }

  /// Returns this shape with its places handed out so that cards coming from `points` keep their
  /// neighbours.
  default Shape from(List<Point> points) {
    return (count, width, height, cell) -> {
      var slots = centers(count, width, height, cell);
      return Arrays.stream(NodePlacement.match(points, slots)).mapToObj(slots::get).toList();
    };
  }
}
