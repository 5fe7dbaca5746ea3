package hearsay.ui.model.settings;

/// The pane sizes in pixels. When the graph lacks space, the right pane collapses completely and
/// the bottom pane shrinks to the height of the timeline slider.
public record PaneSizes(double rightWidth, double bottomHeight) {
  /// Minimum size of the graph and status area, at normal text size.
  private static final double MIN_GRAPH_WIDTH = 480;

  private static final double MIN_GRAPH_HEIGHT = 420;

  /// Extra width for the comparison graph, so that a confirmation prompt fits over either graph.
  public static final double SECOND_GRAPH_WIDTH = 260;

  /// Extra width for the graph in projector mode, where it must be legible from a distance.
  public static final double PROJECTOR_GRAPH_WIDTH = 160;

  /// The largest share of the height that the bottom pane takes until the user resizes it.
  public static final double DEFAULT_BOTTOM_SHARE = 1.0 / 3;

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
        wantedRight == 0
            ? 0
            : right(width - MIN_GRAPH_WIDTH * zoom, wantedRight * growth(zoom), zoom),
        wantedBottom == 0
            ? 0
            : bottom(
                height - MIN_GRAPH_HEIGHT * growth(zoom),
                wantedBottom * growth(zoom),
                scrubber,
                zoom));
  }

  /// Returns the factor by which the panes grow at a text scale. They grow more slowly than the
  /// text, so that the graph keeps most of the window.
  public static double growth(double zoom) {
    return Math.min(zoom, (1 + zoom) / 2);
  }

  /// Returns the extra width that the graph needs to be three times as wide as the lesson pane. The
  /// right pane gives way, so that the graph is not squeezed from both sides.
  public static double extraWidthBeside(double lessonWidth, double zoom) {
    return Math.max(0, 3 * lessonWidth - MIN_GRAPH_WIDTH * zoom);
  }

  /// Whether this width is too small for both the graph and the right pane.
  public static boolean isCramped(double width, double zoom) {
    return width < (MIN_GRAPH_WIDTH + MIN_RIGHT_WIDTH) * zoom;
  }

  private static double right(double available, double wanted, double zoom) {
    var min = MIN_RIGHT_WIDTH * zoom;
    return available < min ? 0 : Math.floor(Math.clamp(wanted, min, available));
  }

  private static double bottom(double available, double wanted, double scrubber, double zoom) {
    var given = Math.min(wanted, available);
    return given < scrubber + MIN_TAB_HEIGHT * zoom ? scrubber : Math.floor(given);
  }
}
