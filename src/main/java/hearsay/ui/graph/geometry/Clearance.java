package hearsay.ui.graph.geometry;

import java.util.Comparator;
import java.util.List;

/// Minimum-distance checks for boxes.
public final class Clearance {
  private Clearance() {}

  /// Whether all boxes are at least `gap` apart, checked efficiently with a sweep line.
  public static boolean areApart(List<Box> boxes, double gap) {
    var sorted = boxes.stream().sorted(Comparator.comparingDouble(Box::x)).toList();
    for (var i = 0; i < sorted.size(); i++) {
      var box = sorted.get(i).grown(gap);
      for (var j = i + 1; j < sorted.size() && sorted.get(j).x() < box.right(); j++) {
        if (box.overlaps(sorted.get(j))) {
          return false;
        }
      }
    }
    return true;
  }

  /// The length of the shortest line between two boxes; infinite if there is only one box.
  public static double shortestLink(List<Box> boxes) {
    var shortest = Double.POSITIVE_INFINITY;
    for (var i = 1; i < boxes.size(); i++) {
      for (var other : boxes.subList(0, i)) {
        shortest = Math.min(shortest, Segment.between(other, boxes.get(i)).length());
      }
    }
    return shortest;
  }

  /// Whether the line between every pair of boxes stays at least `gap` pixels away from all other
  /// boxes. This check takes O(n³) time.
  public static boolean haveLineOfSight(List<Box> boxes, double gap) {
    for (var i = 0; i < boxes.size(); i++) {
      for (var j = 0; j < i; j++) {
        var segment = Segment.between(boxes.get(i), boxes.get(j));
        for (var k = 0; k < boxes.size(); k++) {
          if (k != i && k != j && segment.crosses(boxes.get(k).grown(gap))) {
            return false;
          }
        }
      }
    }
    return true;
  }
}
