package hearsay.ui.graph.group;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.ConvexHull;
import hearsay.ui.graph.geometry.Point;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The outline and label of one side of a partition.
///
/// @param group the side's index, which determines its letter and pattern
/// @param outline the convex parts of the side's region, which may overlap; see [SideRegions]
/// @param label the label's top left corner; null if there is no free position
/// @param isBrief whether the label has room only for its title
public record Hull(
    int group, List<ConvexHull> outline, String title, @Nullable Point label, boolean isBrief) {
  /// The widths of a single letter and of "Side A", as fractions of the full label's width.
  private static final double LETTER = 0.16;

  private static final double TITLE = 0.42;

  /// The width of each character of a longer title, in the same unit.
  private static final double CHARACTER = 0.052;

  public Hull {
    outline = List.copyOf(outline);
  }

  /// The label's bounds, given the size of a full label; empty if there is no label.
  public Stream<Box> labelBounds(double width, double height) {
    var size = isBrief ? briefSize(title, width) : new Box(0, 0, width, height);
    return Stream.ofNullable(label).map(at -> new Box(at.x(), at.y(), size.width(), size.height()));
  }

  /// The size of a title-only label, given the width of a full label.
  static Box briefSize(String title, double width) {
    var fraction = title.length() > 2 ? Math.clamp(CHARACTER * title.length(), TITLE, 1) : LETTER;
    return new Box(0, 0, fraction * width, LETTER * width);
  }
}
