package hearsay.ui.draw;

import java.util.function.Supplier;

/// The drawing target of the graph, diagram and charts. The same code draws to a [PixelSurface] in
/// the window and to an [SvgSurface] for export.
///
/// Coordinates and sizes are in logical pixels, and colours are non-premultiplied ARGB. Later
/// shapes cover earlier ones.
public interface Surface {
  /// The horizontal alignment of text relative to its x coordinate.
  enum Anchor {
    START,
    MIDDLE,
    END
  }

  void disc(double x, double y, double radius, int argb);

  /// Draws the outline of a circle. `radius` is measured to the middle of the stroke.
  void ring(double x, double y, double radius, double thickness, int argb);

  /// Fills a sector of a circle. `from` and `to` are fractions of a turn, clockwise from the top.
  void wedge(double x, double y, double radius, double from, double to, int argb);

  void diamond(double x, double y, double radius, int argb);

  /// Fills a triangle whose base is centred on a point and whose tip is (`dx`, `dy`) from there.
  /// The offset must not be zero.
  void arrowhead(double x, double y, double dx, double dy, double halfWidth, int argb);

  default void square(double x, double y, double halfSide, int argb) {
    box(x, y, halfSide, halfSide, Math.min(1.5, halfSide / 3), 0, argb);
  }

  /// Draws a rounded rectangle centred on a point: filled if `thickness` is 0, otherwise outlined.
  void box(
      double x,
      double y,
      double halfWidth,
      double halfHeight,
      double radius,
      double thickness,
      int argb);

  /// Fills a rectangle with a radius for each corner. Its edges need not be smooth, so draw it
  /// inside an outline.
  default void rounded(double x, double y, double width, double height, Corners radii, int argb) {
    for (double row = Math.rint(y); row < Math.rint(y + height); row++) {
      double down = Math.max(0, row + 0.5 - y);
      double up = Math.max(0, y + height - row - 0.5);
      double left = Corners.inset(radii.topLeft(), down) + Corners.inset(radii.bottomLeft(), up);
      double right = Corners.inset(radii.topRight(), down) + Corners.inset(radii.bottomRight(), up);
      if (left + right < width) {
        fill(x + left, row, width - left - right, 1, argb);
      }
    }
  }

  /// Draws a straight line with butt caps.
  void line(double x1, double y1, double x2, double y2, double thickness, int argb);

  /// Draws a dashed line that starts with a dash.
  default void dashes(
      double x1,
      double y1,
      double x2,
      double y2,
      double thickness,
      double dash,
      double gap,
      int argb) {
    polyline(new double[] {x1, y1, x2, y2}, thickness, dash, gap, argb);
  }

  /// Draws a dashed line through points, whose x and y alternate in `coordinates`. It starts with a
  /// dash, and is solid if `gap` is 0. `dash` must be positive.
  default void polyline(double[] coordinates, double thickness, double dash, double gap, int argb) {
    var at = 0.0; // where the next dash starts, from the start of the leg
    for (var i = 2; i < coordinates.length; i += 2) {
      var x = coordinates[i - 2];
      var y = coordinates[i - 1];
      var dx = coordinates[i] - x;
      var dy = coordinates[i + 1] - y;
      var length = Math.hypot(dx, dy);
      for (; at < length && length > 0; at += dash + gap) {
        var from = Math.max(0, at / length);
        var to = Math.min(1, (at + dash) / length);
        line(x + dx * from, y + dy * from, x + dx * to, y + dy * to, thickness, argb);
        if (to == 1) {
          break; // the dash goes on along the next leg
        }
      }
      at -= length;
    }
  }

  /// Fills a rectangle snapped to whole pixels, at least one pixel wide and high.
  void fill(double x, double y, double width, double height, int argb);

  /// Draws one line of text with its baseline at `y`.
  void text(String text, double x, double y, Anchor anchor, double size, boolean isBold, int argb);

  /// Draws one line of text so that its digits are centred on a point.
  default void centred(String text, double x, double y, double size, boolean isBold, int argb) {
    text(text, x, y + 0.36 * size, Anchor.MIDDLE, size, isBold, argb);
  }

  /// Draws a stamp centred on a point. For speed, the position may be rounded to whole pixels.
  default void stamp(Stamp stamp, double x, double y) {
    stamp.draw(this, x, y);
  }

  /// Draws shapes with an opacity from 0 to 1. A surface for still pictures draws them either whole
  /// or not at all.
  default void faded(double opacity, Runnable shapes) {
    if (opacity >= 0.5) {
      shapes.run();
    }
  }

  /// Groups shapes under a name for tooltips and screen readers. Raster surfaces ignore the name.
  default void named(Supplier<String> name, Runnable shapes) {
    shapes.run();
  }
}
