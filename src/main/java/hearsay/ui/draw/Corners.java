package hearsay.ui.draw;

import static hearsay.ui.draw.SvgSurface.format;

/// The radii of a rectangle's corners, in pixels.
public record Corners(double topLeft, double topRight, double bottomRight, double bottomLeft) {
  /// Returns how far a corner cuts into a row at `depth` pixels from its top or bottom edge.
  static double inset(double radius, double depth) {
    return depth >= radius ? 0 : radius - Math.sqrt(depth * (2 * radius - depth));
  }

  /// Returns the SVG path of a rectangle with these radii, scaled down if they do not fit.
  ///
  /// @param within how far the rectangle lies inside the one that has the radii
  String path(double x, double y, double width, double height, double within) {
    double[] corners = {topLeft, topRight, bottomRight, bottomLeft};
    var fit = 1.0;
    for (var i = 0; i < corners.length; i++) {
      var side = (i % 2 == 0 ? width : height) + 2 * within;
      fit = Math.min(fit, side / Math.max(side, corners[i] + corners[(i + 1) % corners.length]));
    }
    for (var i = 0; i < corners.length; i++) {
      corners[i] = Math.max(0, fit * corners[i] - within);
    }
    var right = x + width;
    var bottom = y + height;
    return format("M%s %sH%s", x + corners[0], y, right - corners[1])
        + arc(corners[1], right, y + corners[1])
        + format("V%s", bottom - corners[2])
        + arc(corners[2], right - corners[2], bottom)
        + format("H%s", x + corners[3])
        + arc(corners[3], x, bottom - corners[3])
        + format("V%s", y + corners[0])
        + arc(corners[0], x + corners[0], y)
        + "Z";
  }

  private static String arc(double radius, double x, double y) {
    return radius == 0 ? "" : format("A%s %s 0 0 1 %s %s", radius, radius, x, y);
  }
}
