package hearsay.ui.graph.link;

import hearsay.ui.graph.geometry.Box;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The placement of a tooltip in the graph.
final class TooltipPlacement {
  private static final double MARGIN = 4;

  private TooltipPlacement() {}

  /// The bounds near `anchor` that cover the least of the obstacles. Below right is preferred.
  static Box beside(Box anchor, double width, double height, Box area, Collection<Box> obstacles) {
    var candidates = new ArrayList<Box>();
    for (var gap : List.of(0.0, height, 2 * height)) {
      for (var y : List.of(anchor.bottom() + gap, anchor.y() - height - gap)) {
        for (var x : List.of(anchor.right(), anchor.center().x() - width / 2, anchor.x() - width)) {
          candidates.add(
              new Box(x, y, width, height).clampedTo(area.width(), area.height(), MARGIN));
        }
      }
    }
    return Collections.min(
        candidates, Comparator.comparingDouble(box -> box.overlapArea(obstacles)));
  }
}
