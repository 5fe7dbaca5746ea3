package hearsay.ui.model.settings;

/// The pane sizes in pixels. When the graph lacks space, the right pane collapses completely and
/// the bottom pane shrinks to the height of the timeline slider.
public record PaneSizes(double rightWidth, double bottomHeight) {
  /// Minimum size of the graph and status area, at normal text size.
  private static final double MIN_GRAPH_WIDTH = 480;

  private static final double MIN_GRAPH_HEIGHT = 420;

  /// Extra width for the comparison graph, so that a confirmation prompt fits over either graph.
  public static final double SECOND_GRAPH_WIDTH = 260;

  public static final double MIN_RIGHT_WIDTH = 240;

  static final double MIN_TAB_HEIGHT = 84;

  /// Divides the area below the toolbar among the panes. A pane with preferred size 0 is hidden.
  ///
  /// @param scrubber the height of the part of the bottom pane that never collapses
  /// @param zoom the text scale
  public static PaneSizes of(
      double width,
      double height,
      double wantedRight,
      double wantedBottom,
      double scrubber,
      double zoom) {
    return new PaneSizes(
        wantedRight == 0 ? 0 : right(width - MIN_GRAPH_WIDTH * zoom, wantedRight * zoom, zoom),
        wantedBottom == 0
            ? 0
            : bottom(height - minHeight(zoom), wantedBottom * zoom, scrubber, zoom));
  }

  /// Whether this width is too small for both the graph and the right pane.
  public static boolean isCramped(double width, double zoom) {
    return width < (MIN_GRAPH_WIDTH + MIN_RIGHT_WIDTH) * zoom;
  }

  private static double right(double available, double wanted, double zoom) {
    var given = Math.min(wanted, available);
    return given < MIN_RIGHT_WIDTH * zoom ? 0 : Math.floor(given);
  }

  /// Returns the graph's minimum height, which grows more slowly than the text size. This leaves
  /// room for the charts: the graph's node cards can shrink to fit, but charts cannot.
  private static double minHeight(double zoom) {
    return MIN_GRAPH_HEIGHT * Math.min(zoom, (1 + zoom) / 2);
  }

  private static double bottom(double available, double wanted, double scrubber, double zoom) {
    var given = Math.min(wanted, available);
    return given < scrubber + MIN_TAB_HEIGHT * zoom ? scrubber : Math.floor(given);
  }
}
