package hearsay.ui.model.settings;

/// The sizes of the panes around the stage, in pixels. `zoom` is the text scale.
public final class PaneSizes {
  /// Minimum size of the stage and the message bar, at normal text size.
  private static final double MIN_GRAPH_WIDTH = 480;

  private static final double MIN_GRAPH_HEIGHT = 420;

  /// Extra width for the comparison graph, so that a confirmation prompt fits over either graph.
  public static final double SECOND_GRAPH_WIDTH = 260;

  /// Extra width for the graph in projector mode, where it must be legible from a distance.
  public static final double PROJECTOR_GRAPH_WIDTH = 160;

  public static final double MIN_RIGHT_WIDTH = 240;

  /// The least height of the bottom pane with an open tab, at normal text size.
  public static final double MIN_BOTTOM_HEIGHT = 170;

  /// The largest share of the width that the right pane takes in a window too narrow for it.
  private static final double MAX_RIGHT_SHARE = 0.6;

  private static final double GOSSIP_WIDTH = 400;

  /// The largest share of the width that the Gossip panel takes beside one graph, and beside two.
  private static final double MAX_GOSSIP_SHARE = 0.36;

  private static final double MAX_GOSSIP_SHARE_COMPARING = 0.29;

  private PaneSizes() {}

  /// Returns the width of the Gossip panel.
  public static double gossip(double width, boolean isComparing, double zoom) {
    var share = isComparing ? MAX_GOSSIP_SHARE_COMPARING : MAX_GOSSIP_SHARE;
    return Math.floor(Math.min(GOSSIP_WIDTH * zoom, share * width));
  }

  /// Returns the width of the right pane, which shrinks to its minimum for the sake of the stage.
  ///
  /// @param width the width of the window's area for the stage and the pane
  /// @param reserved the width that the stage needs beyond its usual minimum
  public static double right(double width, double reserved, double wanted, double zoom) {
    var min = Math.min(MIN_RIGHT_WIDTH * zoom, MAX_RIGHT_SHARE * width);
    var available = width - reserved - MIN_GRAPH_WIDTH * zoom;
    return Math.floor(Math.max(min, Math.min(wanted * growth(zoom), available)));
  }

  /// Returns the height of the bottom pane with an open tab, which shrinks in the same way.
  public static double bottom(double height, double wanted, double zoom) {
    var given = Math.min(wanted, height / growth(zoom) - MIN_GRAPH_HEIGHT);
    return Math.floor(Math.min(Math.max(MIN_BOTTOM_HEIGHT, given) * growth(zoom), height / 2));
  }

  /// Returns the factor by which the panes grow at a text scale. They grow more slowly than the
  /// text, so that the stage keeps most of the window.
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
}
