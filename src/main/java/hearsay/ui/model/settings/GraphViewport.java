package hearsay.ui.model.settings;

/// The zoom and pan of the graph, independent of the window size.
///
/// @param zoom from 1 (the whole graph) to [#MAX_ZOOM]
/// @param x the centre of the view, from 0 (the graph's left edge) to 1
/// @param y the centre of the view, from 0 (the graph's top edge) to 1
public record GraphViewport(double zoom, double x, double y) {
  public static final GraphViewport ALL = new GraphViewport(1, 0.5, 0.5);

  /// The maximum zoom factor, enough to show full-size node cards in a ring of 1,000 nodes.
  public static final double MAX_ZOOM = 80;

  /// Zoom factors below this snap to 1.
  private static final double SNAP_ZOOM = 1.03;

  /// Throws [IllegalArgumentException] for out-of-range values, which a settings file may contain.
  public GraphViewport {
    if (!(zoom >= 1 && zoom <= MAX_ZOOM && x >= 0 && x <= 1 && y >= 0 && y <= 1)) {
      throw new IllegalArgumentException(
          "invalid graph view: zoom " + zoom + ", x " + x + ", y " + y);
    }
  }

  /// The fraction of the view that may extend beyond the graph at high zoom.
  private static final double MAX_OVERSCROLL = 0.5;

  /// Creates a viewport that is clamped to the graph plus a margin. The margin lets the user pan
  /// nodes out from under the overlays in the corners.
  private static GraphViewport clamped(double zoom, double x, double y) {
    if (zoom < SNAP_ZOOM) {
      return ALL;
    }
    var near = Math.min(zoom, MAX_ZOOM);
    var half = (0.5 - MAX_OVERSCROLL * (1 - 1 / near)) / near;
    return new GraphViewport(near, Math.clamp(x, half, 1 - half), Math.clamp(y, half, 1 - half));
  }

  public boolean showsAll() {
    return zoom == 1;
  }

  /// Zooms around a fixed point, whose coordinates are fractions (0 to 1) of the view's size.
  public GraphViewport zoomed(double factor, double atX, double atY) {
    var next = Math.clamp(zoom * factor, 1, MAX_ZOOM);
    return clamped(
        next, x + (atX - 0.5) * (1 / zoom - 1 / next), y + (atY - 0.5) * (1 / zoom - 1 / next));
  }

  /// Pans the graph right and down by fractions of the view's width and height.
  public GraphViewport panned(double dx, double dy) {
    return clamped(zoom, x - dx / zoom, y - dy / zoom);
  }

  public GraphViewport withMaxZoom(double maxZoom) {
    return zoom <= maxZoom ? this : clamped(maxZoom, x, y);
  }

  /// Interpolates from this viewport to `other` as `part` goes from 0 to 1.
  public GraphViewport toward(GraphViewport other, double part) {
    // Interpolate the size instead of the zoom, so that the view's edges move linearly.
    var side = 1 / zoom + (1 / other.zoom - 1 / zoom) * part;
    return part >= 1
        ? other
        : clamped(1 / side, x + (other.x - x) * part, y + (other.y - y) * part);
  }
}
