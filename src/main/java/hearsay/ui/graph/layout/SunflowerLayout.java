package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import java.util.ArrayList;
import java.util.List;

/// A spiral layout that fills an area with evenly spaced cards (Vogel: A Better Way to Construct
/// the Sunflower Head, 1979).
final class SunflowerLayout {
  /// The minimum node count for the spiral layout. With fewer nodes, a circle shows links better. A
  /// mesh this large draws few of its links, so on a circle it would look like a ring.
  static final int MIN_COUNT = 21;

  private static final double GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));

  /// The factor by which the spacing is repeatedly multiplied until all cards fit.
  private static final double SHRINK_FACTOR = 0.99;

  private SunflowerLayout() {}

  /// @param cell the size of a card including its gap
  static List<Point> centers(int count, double width, double height, Box cell) {
    var halfX = Math.max(0, (width - cell.width()) / 2);
    var halfY = Math.max(0, (height - cell.height()) / 2);
    // Measured in cells, so that wide cards get more horizontal spacing.
    var farX = halfX / cell.width();
    var farY = halfY / cell.height();
    var seeds = new ArrayList<Point>();
    for (var spacing = Math.sqrt(4 * (farX + 0.5) * (farY + 0.5) / Math.PI / count);
        seeds.size() < count;
        spacing *= SHRINK_FACTOR) {
      seeds.clear();
      var farthest = Math.hypot(farX, farY) + spacing;
      for (var i = 0; seeds.size() < count && spacing * Math.sqrt(i) <= farthest; i++) {
        var far = spacing * Math.sqrt(i + 0.5);
        var x = far * Math.sin(i * GOLDEN_ANGLE);
        var y = -far * Math.cos(i * GOLDEN_ANGLE);
        if (Math.abs(x) <= farX && Math.abs(y) <= farY) {
          seeds.add(new Point(width / 2 + x * cell.width(), height / 2 + y * cell.height()));
        }
      }
    }
    return seeds;
  }
}
