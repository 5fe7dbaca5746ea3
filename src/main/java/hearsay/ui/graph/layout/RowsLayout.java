package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Row-based layouts: a grid, and a line that reverses direction at the end of each row.
final class RowsLayout {
  /// The vertical offset between neighbours in a zigzag, in card heights.
  private static final double ZIGZAG = 1.2;

  private RowsLayout() {}

  static List<Point> grid(int count, double width, double height) {
    var columns = (int) Math.ceil(Math.sqrt(count));
    return rows(count, columns, width, height, false);
  }

  /// Lays out a line topology in as few rows as possible. If a single row is crowded, its cards
  /// alternate between two heights.
  static List<Point> line(int count, double width, double height, Box cell) {
    var link = count > CardSizes.FEW && count <= CardSizes.MAX_PRESENTED ? CardLayout.CUT_ROOM : 0;
    var fitting = Math.max(1, (int) (width / (cell.width() + link)));
    var rows = (count + fitting - 1) / fitting;
    var centers = rows(count, (count + rows - 1) / rows, width, height, true);
    var step = Math.min(height - cell.height(), ZIGZAG * cell.height());
    if (rows > 1
        || count < 3
        || width / count - cell.width() > cell.height() / 3
        || step < cell.height()) {
      return centers;
    }
    return IntStream.range(0, count)
        .mapToObj(i -> new Point(centers.get(i).x(), (height + (i % 2 == 0 ? -step : step)) / 2))
        .toList();
  }

  static List<Point> rows(int count, int columns, double width, double height, boolean isTurning) {
    var rows = (count + columns - 1) / columns;
    var centers = new ArrayList<Point>();
    for (var i = 0; i < count; i++) {
      var row = i / columns;
      var column = isTurning && row % 2 == 1 ? columns - 1 - i % columns : i % columns;
      centers.add(new Point(width * (column + 0.5) / columns, height * (row + 0.5) / rows));
    }
    return centers;
  }
}
