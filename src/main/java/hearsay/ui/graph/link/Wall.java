package hearsay.ui.graph.link;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// A single barrier drawn in place of many cut links between two sides of a partition.
///
/// @param cuts the number of undirected links that the wall replaces
/// @param open the direction in which messages can still cross; null if both directions are cut
public record Wall(Segment segment, int cuts, @Nullable Segment open) {
  /// The distance between candidate label positions, as a fraction of the wall's length.
  private static final double STEP = 0.02;

  /// Finds the point on the wall where its label overlaps least, preferring the wall's middle.
  /// Covering another label counts as worse than covering nodes.
  public Point labelCenter(
      Box label, Collection<Box> nodes, Collection<Box> otherLabels, Box area) {
    var best = segment.at(0.5);
    long fewest = Long.MAX_VALUE;
    for (int step = 0; step * STEP <= 2 && fewest > 0; step++) {
      var at = segment.at(0.5 + (step % 2 == 0 ? step : -step) * STEP / 2);
      var box =
          Box.around(at, label.width(), label.height()).clampedTo(area.width(), area.height(), 0);
      long covered =
          nodes.stream().filter(box::overlaps).count()
              + (nodes.size() + 1) * otherLabels.stream().filter(box::overlaps).count();
      if (covered < fewest) {
        fewest = covered;
        best = box.center();
      }
    }
    return best;
  }
}
