package hearsay.ui.spacetime.layout;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The vertical layout of the nodes' lines. If the lines do not fit, a diagram with little height
/// moves them closer together, whereas a tall diagram scrolls.
///
/// @param pitch the distance between lines, in pixels
/// @param scroll the vertical scroll offset, in pixels
/// @param pinned the number of lines at the top that do not scroll
/// @param minSpacing the spacing factor below which the lines move no closer together
public record Lanes(
    List<String> nodes,
    Map<String, Integer> rows,
    double top,
    double bottom,
    double pitch,
    double scroll,
    int pinned,
    double minSpacing) {
  private static final double MIN_PITCH = 1.5;

  /// The largest distance to which the user can spread lines that do not all fit.
  private static final double MAX_PITCH_EM = 8;

  /// The largest distance to which a few lines spread in an image. On screen they fill the height.
  private static final double MAX_FITTING_EM = 14;

  /// The smallest distance between lines at which every node name is readable.
  private static final double READABLE_EM = 1.4;

  /// The minimum height of a scrolling diagram, in rows of readable size. A diagram with less
  /// height moves its lines closer together instead of scrolling.
  private static final int MIN_ROWS_TO_SCROLL = 16;

  /// The maximum number of external nodes to fit into the view. The user must scroll to see any
  /// others. This limit keeps the names of local nodes readable.
  private static final int MAX_EXTERNAL = 4;

  /// The threshold from which the line spacing is rounded to whole pixels. Rounding a smaller
  /// spacing would waste too much space.
  private static final double MIN_SNAPPED_PITCH = 8;

  /// @param needed the distance between lines that labels need, in pixels
  static Lanes of(
      List<String> all, int externalCount, Plot plot, LaneOptions options, double needed) {
    var nodes = options.order().shown(all);
    var height = plot.bottom() - plot.top();
    var seen = nodes.size() - Math.max(0, externalCount - MAX_EXTERNAL);
    var readable = READABLE_EM * plot.em();
    var widest =
        Math.max(MIN_PITCH, options.isForImage() ? MAX_FITTING_EM * plot.em() + needed : height);
    var fitting = Math.clamp(height / Math.max(1, seen), MIN_PITCH, widest);
    var farthest = Math.max(fitting, Math.max(needed, MAX_PITCH_EM * plot.em()));
    var usual =
        Math.max(fitting, Math.max(needed, height >= MIN_ROWS_TO_SCROLL * readable ? readable : 0));
    var pitch = snap(Math.clamp(usual * options.spacing(), fitting, farthest));
    var rows = new HashMap<String, Integer>();
    nodes.forEach(node -> rows.put(node, rows.size()));
    var hidden = Math.max(0, pitch * nodes.size() - height);
    // Pinned lines may take at most half of the height.
    var pinned = (int) nodes.stream().filter(options.order().pinned()::contains).count();
    return new Lanes(
        nodes,
        Map.copyOf(rows),
        plot.top(),
        plot.bottom(),
        pitch,
        Math.clamp(options.scroll(), 0, hidden),
        Math.min(pinned, (int) (height / pitch / 2)),
        fitting / usual);
  }

  /// Aligns lines to whole pixels, because a mix of sharp and blurred lines looks uneven.
  private static double snap(double pitch) {
    return pitch < MIN_SNAPPED_PITCH ? pitch : 2 * Math.floor(pitch / 2);
  }

  public double y(int row) {
    return top + (row + 0.5) * pitch - (row < pinned ? 0 : scroll);
  }

  public double scrollAreaTop() {
    return top + pinned * pitch;
  }

  boolean isScrollable(int row) {
    return row >= pinned;
  }

  public boolean isVisible(int row) {
    return row >= 0
        && y(row) <= bottom + 1
        && (row < pinned || y(row) >= (pinned == 0 ? top : scrollAreaTop()) - 1);
  }

  /// Returns the node's row, or -1 if the node is hidden.
  public int row(String node) {
    return rows.getOrDefault(node, -1);
  }

  /// Returns the row at a y coordinate, or -1 if there is none.
  public int rowAt(double y) {
    var row = (int) Math.floor((y - top + (y < scrollAreaTop() ? 0 : scroll)) / pitch);
    return row >= 0 && row < nodes.size() ? row : -1;
  }

  /// Returns the scroll offset that brings the row into view with the least scrolling.
  public double scrollTo(int row) {
    var y = (row + 0.5) * pitch;
    var lowest = Math.max(0, y - (pinned + 0.5) * pitch);
    return isScrollable(row)
        ? Math.max(top + y + 0.5 * pitch - bottom, Math.min(scroll, lowest))
        : scroll;
  }
}
