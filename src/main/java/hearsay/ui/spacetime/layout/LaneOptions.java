package hearsay.ui.spacetime.layout;

import hearsay.journal.RowOrder;

/// The requested order, spacing and scroll offset of the nodes' lines. The spacing is a multiple of
/// the default spacing, and the scroll offset is in pixels.
public record LaneOptions(RowOrder order, double spacing, double scroll) {
  public static final LaneOptions DEFAULT = new LaneOptions(RowOrder.DEFAULT, 1, 0);

  /// Returns the options for an image, which cannot scroll and so fits all lines.
  public static LaneOptions forImage(RowOrder order) {
    return new LaneOptions(order, 0, 0);
  }

  boolean isForImage() {
    return spacing == 0;
  }
}
