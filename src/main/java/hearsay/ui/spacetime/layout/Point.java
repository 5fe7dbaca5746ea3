package hearsay.ui.spacetime.layout;

/// A point in the diagram, in pixels.
public record Point(double x, double y) {
  public double distanceTo(Point other) {
    var dx = other.x - x;
    var dy = other.y - y;
    return Math.sqrt(dx * dx + dy * dy);
  }

  /// Returns the distance to the nearest point of the segment from `from` to `to`.
  public double distanceTo(Point from, Point to) {
    var dx = to.x - from.x;
    var dy = to.y - from.y;
    var squared = dx * dx + dy * dy;
    var along = squared == 0 ? 0 : ((x - from.x) * dx + (y - from.y) * dy) / squared;
    return distanceTo(from.towards(to, Math.clamp(along, 0.0, 1.0)));
  }

  public Point towards(Point other, double fraction) {
    return new Point(x + fraction * (other.x - x), y + fraction * (other.y - y));
  }
}
