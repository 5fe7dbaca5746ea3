package hearsay.ui.spacetime;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.Point;
import hearsay.ui.spacetime.layout.Polyline;
import hearsay.ui.spacetime.layout.StrokeStyles;

/// Draws a message's arrow, with an end that tells its outcome.
record ArrowPainter(Surface surface, StrokeStyles strokes, Palette colors) {
  void paint(ArrowShape arrow) {
    var color = strokes.color(arrow);
    var thickness = strokes.thickness(arrow);
    var radius = arrow.hasEnd() ? strokes.radius(arrow) : 0;
    var course = arrow.course();
    if (arrow.isSelected()) {
      line(course, thickness + 5, Argb.faded(colors.ink(), 0.3), 0);
    }
    var end = course.end();
    if (radius > 0) {
      switch (arrow.outcome()) {
        case CHANGED, REDUNDANT -> course = head(course, strokes.eventRadius(), radius, color);
        case BUFFERED -> course = head(course, strokes.bufferRadius(), radius, color);
        case IN_FLIGHT, STALE -> course = head(course, 0, radius, color);
        case REFUSED -> surface.fill(end.x() - 1, end.y() - 2 * radius, 2, 4 * radius, color);
        case LOST ->
            cross(end.x(), end.y(), Math.max(2, 1.25 * radius), Math.max(1.4, thickness), color);
        case UNKNOWN -> surface.ring(end.x(), end.y(), Math.max(1.5, 0.8 * radius), 1, color);
      }
    }
    line(course, thickness, color, strokes.dash(arrow));
  }

  /// Draws an arrowhead whose tip is `inset` pixels before the end, and returns the shaft.
  private Polyline head(Polyline course, double inset, double radius, int color) {
    var length = course.length() - inset;
    var tip = course.upTo(length).end();
    var shaft = course.upTo(length - 2.8 * radius);
    var base = shaft.end();
    if (base.distanceTo(tip) > 0.5) {
      surface.arrowhead(base.x(), base.y(), tip.x() - base.x(), tip.y() - base.y(), radius, color);
    }
    return shaft;
  }

  void cross(double x, double y, double half, double thickness, int color) {
    surface.line(x - half, y - half, x + half, y + half, thickness, color);
    surface.line(x - half, y + half, x + half, y - half, thickness, color);
  }

  /// Draws a line, which is solid if `dash` is 0.
  void line(Polyline course, double thickness, int color, double dash) {
    var points = course.points();
    var length = course.length();
    if (dash <= 0 || length < 2 * dash) {
      for (int i = 1; i < points.size(); i++) {
        segment(points.get(i - 1), points.get(i), thickness, color);
      }
    } else if (points.size() == 2) {
      var from = course.start();
      var to = course.end();
      surface.dashes(from.x(), from.y(), to.x(), to.y(), thickness, dash, 0.8 * dash, color);
    } else {
      for (double at = 0; at < length; at += 1.8 * dash) {
        segment(course.upTo(at).end(), course.upTo(at + dash).end(), thickness, color);
      }
    }
  }

  private void segment(Point from, Point to, double thickness, int color) {
    surface.line(from.x(), from.y(), to.x(), to.y(), thickness, color);
  }
}
