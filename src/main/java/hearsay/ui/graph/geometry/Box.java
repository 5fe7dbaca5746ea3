package hearsay.ui.graph.geometry;

import static hearsay.base.contract.Contract.require;

import hearsay.ui.draw.Surface;
import java.util.Collection;
import java.util.List;

/// An axis-aligned rectangle whose top left corner is at (`x`, `y`).
public record Box(double x, double y, double width, double height) {
  /// An upper limit on the corner radius of a card, as a fraction of its shorter side.
  private static final double CORNER = 0.25;

  public Box {
    require(width >= 0 && height >= 0, "the size must not be negative");
  }

  public static Box around(Point center, double width, double height) {
    return new Box(center.x() - width / 2, center.y() - height / 2, width, height);
  }

  public Point center() {
    return new Point(x + width / 2, y + height / 2);
  }

  public double right() {
    return x + width;
  }

  public double bottom() {
    return y + height;
  }

  /// Adds a margin on every side. A negative margin shrinks the box, but never below size 0.
  public Box grown(double margin) {
    return new Box(
        x - margin, y - margin, Math.max(0, width + 2 * margin), Math.max(0, height + 2 * margin));
  }

  public Box moved(double dx, double dy) {
    return new Box(x + dx, y + dy, width, height);
  }

  /// The corners, clockwise from the top left.
  public List<Point> corners() {
    return List.of(
        new Point(x, y),
        new Point(right(), y),
        new Point(right(), bottom()),
        new Point(x, bottom()));
  }

  /// A copy snapped to whole pixels, so that text and edges are sharp.
  public Box snapped() {
    return new Box(Math.round(x), Math.round(y), Math.floor(width), Math.floor(height));
  }

  public boolean contains(Box other) {
    return other.x >= x && other.y >= y && other.right() <= right() && other.bottom() <= bottom();
  }

  public boolean contains(Point point) {
    return point.x() >= x && point.x() <= right() && point.y() >= y && point.y() <= bottom();
  }

  /// Whether the boxes share any area; touching edges do not count.
  public boolean overlaps(Box other) {
    return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
  }

  /// The sum of the areas that this box shares with each of the others.
  public double overlapArea(Collection<Box> others) {
    return others.stream()
        .filter(this::overlaps)
        .mapToDouble(other ->
            (Math.min(right(), other.right()) - Math.max(x, other.x))
                * (Math.min(bottom(), other.bottom()) - Math.max(y, other.y)))
        .sum();
  }

  /// This box, moved as little as needed to lie at least `margin` inside the area from (0, 0) to
  /// (`areaWidth`, `areaHeight`).
  public Box clampedTo(double areaWidth, double areaHeight, double margin) {
    return new Box(
        Math.max(margin, Math.min(x, areaWidth - margin - width)),
        Math.max(margin, Math.min(y, areaHeight - margin - height)),
        width,
        height);
  }

  /// The point where the line from the box's centre to `target` leaves the card drawn in the box,
  /// whose corners are rounded. If `target` is inside the box, the centre is returned.
  public Point exitToward(Point target) {
    var center = center();
    var dx = Math.abs(target.x() - center.x());
    var dy = Math.abs(target.y() - center.y());
    var fraction = Math.min(width / 2 / Math.max(dx, 1e-9), height / 2 / Math.max(dy, 1e-9));
    if (fraction >= 1 || (dx == 0 && dy == 0)) {
      return center;
    }
    var radius = Math.min(width, height) * CORNER;
    var cornerX = width / 2 - radius;
    var cornerY = height / 2 - radius;
    if (fraction * dx >= cornerX && fraction * dy >= cornerY) {
      // The far intersection with the circle that rounds the corner.
      var square = dx * dx + dy * dy;
      var cross = dx * cornerY - dy * cornerX;
      var root = Math.sqrt(Math.max(0, square * radius * radius - cross * cross));
      fraction = (dx * cornerX + dy * cornerY + root) / square;
    }
    return center.toward(target, fraction);
  }

  /// Draws the box with rounded corners: filled if `thickness` is 0, otherwise outlined.
  public void draw(Surface surface, double radius, double thickness, int argb) {
    surface.box(x + width / 2, y + height / 2, width / 2, height / 2, radius, thickness, argb);
  }

  /// Draws each edge as a dashed line.
  public void dashes(Surface surface, double thickness, double dash, double gap, int argb) {
    var corners = corners();
    for (int i = 0; i < corners.size(); i++) {
      new Segment(corners.get(i), corners.get((i + 1) % corners.size()))
          .dashes(surface, thickness, dash, gap, argb);
    }
  }
}
