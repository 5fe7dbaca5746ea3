package hearsay.ui.graph.merge;

import hearsay.journal.merge.MergeTable;
import hearsay.ui.graph.geometry.Box;

/// The strip of a stage that a [MergeTable] takes from the cards, in pixels.
///
/// @param height that of the table
/// @param right the width of the strip at the right; 0 if the strip is at the top
public record MergeRoom(double height, double right) {
  public static final MergeRoom NONE = new MergeRoom(0, 0);

  /// The ratio of width to height from which a stage has width to spare, but no height.
  private static final double WIDE = 1.7;

  /// Returns the room beside the cards if the stage is wide and the table stays legible there, or
  /// else above them. It is [#NONE] if the table would be too small to read.
  ///
  /// @param em the font size of other text on the stage
  /// @param needsHeight whether the cards form a figure that a lower stage would flatten
  public static MergeRoom of(MergeTable table, Box area, double em, boolean needsHeight) {
    var isWide = area.width() >= WIDE * area.height();
    return MergePainter.beside(table, area, em)
        .filter(_ -> needsHeight && isWide)
        .orElseGet(() -> new MergeRoom(MergePainter.height(table, area, em), 0));
  }

  /// The height to leave free above the cards.
  public double top() {
    return right > 0 ? 0 : height;
  }

  /// The part of `area` in which the table stands.
  public Box table(Box area) {
    return right > 0
        ? new Box(area.right() - right, area.center().y() - height / 2, right, height)
        : new Box(area.x(), area.y(), area.width(), height);
  }

  /// The part of `area` that is left for the cards.
  public Box rest(Box area) {
    return new Box(
        area.x(),
        area.y() + top(),
        Math.max(1, area.width() - right),
        Math.max(1, area.height() - top()));
  }
}
