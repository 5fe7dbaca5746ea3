package hearsay.ui.graph.navigate;

import hearsay.ui.graph.geometry.Box;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/// The search for the nearest card in the direction of an arrow key.
final class FocusTraversal {
  /// The cost of sideways distance relative to forward distance.
  private static final double SIDEWAYS_COST = 2;

  private FocusTraversal() {}

  /// Finds the nearest card in the direction (`dx`, `dy`). The direction is a horizontal or
  /// vertical unit vector, and a positive `dy` points down.
  static Optional<String> next(Map<String, Box> boxes, String from, int dx, int dy) {
    var start = boxes.get(from);
    if (start == null) {
      return boxes.keySet().stream().findFirst();
    }
    return boxes.entrySet().stream()
        .filter(other -> ahead(start, other.getValue(), dx, dy) > 1)
        .min(Comparator.comparingDouble(other -> cost(start, other.getValue(), dx, dy)))
        .map(Map.Entry::getKey);
  }

  private static double ahead(Box from, Box to, int dx, int dy) {
    return (to.center().x() - from.center().x()) * dx + (to.center().y() - from.center().y()) * dy;
  }

  private static double cost(Box from, Box to, int dx, int dy) {
    return Math.abs(ahead(from, to, dx, dy)) + SIDEWAYS_COST * Math.abs(ahead(from, to, dy, dx));
  }
}
