package hearsay.ui.spacetime.layout;

import hearsay.ui.draw.Surface;

/// A text label in the diagram, with its baseline at `y` and its font size in pixels.
public record DiagramLabel(
    double x,
    double y,
    Surface.Anchor anchor,
    String text,
    Role role,
    double size,
    boolean isBold) {
  public enum Role {
    PLAIN,
    MUTED,
    ACCENT,
    CUT,
    PARTITION,
    /// An event's state or logical time.
    EVENT,
    /// An empty box in the place that the text would take.
    BOX
  }

  /// The estimated average character width, in ems.
  private static final double CHARACTER_EM = 0.58;

  public double width() {
    return width(text, size);
  }

  static double width(String text, double size) {
    double ems = 0;
    for (int i = 0; i < text.length(); i++) {
      ems +=
          switch (text.charAt(i)) {
            case ' ', ',', '.', ':' -> 0.3;
            case '(', ')' -> 0.42;
            case 'm', 'w', 'M', 'W' -> 0.9;
            case '0', '1', '2', '3', '4', '5', '6', '7', '8', '9', '+', '−' -> 0.66;
            default -> CHARACTER_EM;
          };
    }
    return ems * size;
  }

  /// Returns the upper edge of the room that the label takes, which a box fills.
  public double top() {
    return y - 0.98 * size;
  }

  public double bottom() {
    return y + 0.28 * size;
  }

  public double left() {
    return switch (anchor) {
      case START -> x;
      case MIDDLE -> x - width() / 2;
      case END -> x - width();
    };
  }

  DiagramLabel muted() {
    return new DiagramLabel(x, y, anchor, text, role == Role.BOX ? role : Role.MUTED, size, false);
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
    var isTall = isOfEvent() || other.isOfEvent();
    return (isTall
            ? top() < other.bottom() && other.top() < bottom()
            : Math.abs(y - other.y) < 0.9 * Math.max(size, other.size))
        && left() < other.left() + other.width() + 2
        && other.left() < left() + width() + 2;
  }
}
