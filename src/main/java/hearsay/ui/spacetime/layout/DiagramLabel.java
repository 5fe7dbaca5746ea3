package hearsay.ui.spacetime.layout;

import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextWidth;
import java.util.ArrayList;
import java.util.List;

/// A text or an empty box in the diagram. `y` is the baseline of its first line, and `size` is its
/// font size. All lengths are in pixels.
public record DiagramLabel(
    double x,
    double y,
    Surface.Anchor anchor,
    String text,
    Role role,
    double size,
    boolean isBold,
    double width,
    double height) {
  public enum Role {
    PLAIN,
    MUTED,
    ACCENT,
    CUT,
    PARTITION,
    /// A message's name.
    MESSAGE,
    /// An event's state or logical time.
    EVENT,
    /// An empty box in the place that the text would take.
    BOX
  }

  /// The height of a line, and the part of it above the baseline, in ems.
  public static final double LINE_EM = 1.26;

  private static final double ASCENT_EM = 0.98;

  /// Creates a label that is as large as its text.
  public DiagramLabel(
      double x,
      double y,
      Surface.Anchor anchor,
      String text,
      Role role,
      double size,
      boolean isBold) {
    this(
        x,
        y,
        anchor,
        text,
        role,
        size,
        isBold,
        TextWidth.of(text, size),
        Math.max(1, text.lines().count()) * LINE_EM * size);
  }

  /// Breaks a list after its commas, so that its lines are at most `ems` wide if possible.
  public static List<String> wrapped(String text, double ems) {
    var lines = new ArrayList<String>();
    for (var part : text.split("(?<=,) ", -1)) {
      var fits = !lines.isEmpty() && TextWidth.of(lines.getLast() + " " + part, 1) <= ems;
      lines.add(fits ? lines.removeLast() + " " + part : part);
    }
    return lines;
  }

  /// Returns the upper edge of the room that the label takes, which a box fills.
  public double top() {
    return y - ASCENT_EM * size;
  }

  public double bottom() {
    return top() + height;
  }

  public double left() {
    return switch (anchor) {
      case START -> x;
      case MIDDLE -> x - width() / 2;
      case END -> x - width();
    };
  }

  public Point centre() {
    return new Point(left() + width / 2, top() + height / 2);
  }

  /// Returns the point of the label that is nearest to another.
  public Point nearest(Point point) {
    return new Point(
        Math.clamp(point.x(), left(), left() + width), Math.clamp(point.y(), top(), bottom()));
  }

  DiagramLabel sized(double newWidth, double newHeight) {
    return new DiagramLabel(x, y, anchor, text, role, size, isBold, newWidth, newHeight);
  }

  /// Moves the label so that a point is the middle of its left edge, right edge or whole.
  DiagramLabel at(double atX, double atY, Surface.Anchor side) {
    var baseline = atY - height / 2 + ASCENT_EM * size;
    return new DiagramLabel(atX, baseline, side, text, role, size, isBold, width, height);
  }

  DiagramLabel muted() {
    return role == Role.BOX ? this : new DiagramLabel(x, y, anchor, text, Role.MUTED, size, false);
  }

  /// Whether the label comes within `reach` pixels of the point.
  public boolean covers(double atX, double atY, double reach) {
    return atX + reach > left()
        && atX - reach < left() + width()
        && atY - reach < y
        && atY + reach > y - 0.7 * size;
  }

  public boolean isOfEvent() {
    return role == Role.EVENT || role == Role.BOX;
  }

  boolean overlaps(DiagramLabel other) {
    var isTall = isOfEvent() || other.isOfEvent() || role == Role.MESSAGE;
    return (isTall
            ? top() < other.bottom() && other.top() < bottom()
            : Math.abs(y - other.y) < 0.9 * Math.max(size, other.size))
        && left() < other.left() + other.width() + 2
        && other.left() < left() + width() + 2;
  }
}
