package hearsay.ui.graph.geometry;

import hearsay.ui.draw.Surface;

/// A directed line segment, such as a leg of a [Route] or a mouse drag that cuts links.
public record Segment(Point start, Point end) {
  /// The visible part of the line between two cards. Its length is zero if the cards overlap.
  public static Segment between(Box from, Box to) {
    if (from.overlaps(to)) {
      var middle = from.center().toward(to.center(), 0.5);
      return new Segment(middle, middle);
    }
    return new Segment(from.exitToward(to.center()), to.exitToward(from.center()));
  }

  public double length() {
    return start.distance(end);
  }

  /// Interpolates between the start (0) and the end (1).
  public Point at(double fraction) {
    return start.toward(end, fraction);
  }

  public Segment reversed() {
    return new Segment(end, start);
  }

  /// Extends both ends by `pixels`. The segment's length must not be 0.
  public Segment extended(double pixels) {
    return new Segment(at(-pixels / length()), at(1 + pixels / length()));
  }

  public void draw(Surface surface, double thickness, int argb) {
    surface.line(start.x(), start.y(), end.x(), end.y(), thickness, argb);
  }

  /// Draws an arrowhead that points along the segment. Its tip lies `fraction` of the way from the
  /// start to the end.
  public void chevron(
      Surface surface,
      double fraction,
      double depth,
      double halfWidth,
      double thickness,
      int argb) {
    var tip = at(fraction);
    var ux = (end.x() - start.x()) / Math.max(1, length());
    var uy = (end.y() - start.y()) / Math.max(1, length());
    for (var side = -1; side <= 1; side += 2) {
      var x = tip.x() - ux * depth - uy * halfWidth * side;
      var y = tip.y() - uy * depth + ux * halfWidth * side;
      surface.line(x, y, tip.x(), tip.y(), thickness, argb);
    }
  }

  /// Fills a triangle whose base is centred on the start, and whose tip is the end.
  public void arrowhead(Surface surface, double halfWidth, int argb) {
    surface.arrowhead(
        start.x(), start.y(), end.x() - start.x(), end.y() - start.y(), halfWidth, argb);
  }

  public void dashes(Surface surface, double thickness, double dash, double gap, int argb) {
    surface.dashes(start.x(), start.y(), end.x(), end.y(), thickness, dash, gap, argb);
  }

  /// The position on the segment closest to a point, from 0 (start) to 1 (end).
  public double nearestFraction(Point point) {
    var dx = end.x() - start.x();
    var dy = end.y() - start.y();
    var squared = dx * dx + dy * dy;
    if (squared == 0) {
      return 0;
    }
    var along = ((point.x() - start.x()) * dx + (point.y() - start.y()) * dy) / squared;
    return Math.max(0, Math.min(1, along));
  }

  /// A point in the coordinates in which this segment leads from (0, 0) to (1, 0).
  public Point relative(Point point) {
    var dx = end.x() - start.x();
    var dy = end.y() - start.y();
    var x = point.x() - start.x();
    var y = point.y() - start.y();
    var squared = dx * dx + dy * dy;
    return new Point((x * dx + y * dy) / squared, (y * dx - x * dy) / squared);
  }

  /// The angle by which a line turns from this segment into one that starts at its end, in radians
  /// from 0 to π.
  double angleTo(Segment next) {
    var ahead = relative(next.end());
    return Math.abs(Math.atan2(ahead.y(), ahead.x() - 1));
  }

  /// The inverse of [#relative].
  public Point absolute(Point point) {
    var dx = end.x() - start.x();
    var dy = end.y() - start.y();
    return new Point(
        start.x() + point.x() * dx - point.y() * dy, start.y() + point.x() * dy + point.y() * dx);
  }

  public double distance(Point point) {
    return at(nearestFraction(point)).distance(point);
  }

  /// Whether the segments cross or touch. Collinear segments do not count, so dragging along a link
  /// does not cut it.
  public boolean crosses(Segment other) {
    var ax = end.x() - start.x();
    var ay = end.y() - start.y();
    var bx = other.end.x() - other.start.x();
    var by = other.end.y() - other.start.y();
    var cross = ax * by - ay * bx;
    if (cross == 0) {
      return false;
    }
    var ox = other.start.x() - start.x();
    var oy = other.start.y() - start.y();
    var mine = (ox * by - oy * bx) / cross;
    var theirs = (ox * ay - oy * ax) / cross;
    return mine >= 0 && mine <= 1 && theirs >= 0 && theirs <= 1;
  }

  /// Whether any part of the segment lies inside a box.
  public boolean crosses(Box box) {
    return fractionWithin(box) > 0;
  }

  /// The fraction of the segment that lies inside a box.
  double fractionWithin(Box box) {
    var x = Span.between(box.x(), box.right(), start.x(), end.x());
    var y = Span.between(box.y(), box.bottom(), start.y(), end.y());
    var from = Math.max(0, Math.max(x.from(), y.from()));
    var to = Math.min(1, Math.min(x.to(), y.to()));
    return Math.max(0, to - from);
  }

  /// A range of fractions of the way from the start to the end.
  private record Span(double from, double to) {
    static Span between(double low, double high, double start, double end) {
      var step = end == start ? 1e-9 : end - start;
      var one = (low - start) / step;
      var other = (high - start) / step;
      return new Span(Math.min(one, other), Math.max(one, other));
    }
  }

  /// A parallel segment shifted `pixels` to the right, as seen from the start toward the end.
  public Segment offset(double pixels) {
    var x = -pixels * (end.y() - start.y()) / length();
    var y = pixels * (end.x() - start.x()) / length();
    return new Segment(
        new Point(start.x() + x, start.y() + y), new Point(end.x() + x, end.y() + y));
  }
}
