package hearsay.ui.chart;

import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;

/// Drawing primitives for charts. Lines and rectangles are aligned to whole pixels, so they are
/// sharp without antialiasing. Dimensions and the font size `em` are in pixels.
public record ChartSurface(Surface surface, double width, double height, double em) {
  /// Half the height of a capital letter.
  private static final double HALF_CAPITAL_EM = 0.364;

  /// Draws text centred vertically on `y`.
  void write(String text, double x, double y, Anchor anchor, int argb) {
    surface.text(text, x, y + HALF_CAPITAL_EM * em, anchor, em, false, argb);
  }

  void writeBold(String text, double x, double y, Anchor anchor, int argb) {
    surface.text(text, x, y + HALF_CAPITAL_EM * em, anchor, em, true, argb);
  }

  /// Fills the rectangle between two opposite corners, covering at least one pixel.
  void fill(double x1, double y1, double x2, double y2, int argb) {
    surface.fill(Math.min(x1, x2), Math.min(y1, y2), Math.abs(x2 - x1), Math.abs(y2 - y1), argb);
  }

  void horizontalLine(double x1, double x2, double y, double thickness, int argb) {
    fill(x1, y - thickness / 2, x2, y + thickness / 2, argb);
  }

  void verticalLine(double x, double y1, double y2, double thickness, int argb) {
    fill(x - thickness / 2, y1, x + thickness / 2, y2, argb);
  }
}
