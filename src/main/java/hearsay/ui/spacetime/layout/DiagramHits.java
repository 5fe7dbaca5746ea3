package hearsay.ui.spacetime.layout;

import hearsay.journal.spacetime.Arrow;
import hearsay.ui.model.selection.Selection;
import org.jspecify.annotations.Nullable;

/// Hit testing for the space–time diagram.
public final class DiagramHits {
  /// The maximum distance, in pixels, between an arrow and a point that counts as hitting it.
  static final double HIT_RADIUS = 7;

  private static final double MARK_HIT_RADIUS = 10;

  private DiagramHits() {}

  /// A diagram element and its journal position. For a message, `position` refers to the delivery
  /// or loss event. If the message's outcome is unknown, `position` refers to the send event.
  public record Hit(Selection selection, long position) {}

  /// Returns the element nearest to the point, or null if no element is close enough. Markers and
  /// events take priority over arrows.
  public static @Nullable Hit at(DiagramFrame frame, double x, double y) {
    var plot = frame.plot();
    if (x < plot.left() - MARK_HIT_RADIUS) {
      var row = frame.lanes().rowAt(y);
      return row < 0 || y < plot.top() || y > plot.bottom()
          ? null
          : new Hit(new Selection.Node(frame.lanes().nodes().get(row)), -1);
    }
    var mark = mark(frame, x, y);
    return mark != null ? mark : arrow(frame, x, y);
  }

  /// Returns the journal position of the nearest marker, send event or delivery event, or -1 if
  /// none is visible. If the point is on an arrow, only that arrow's ends are considered.
  public static long event(DiagramFrame frame, double x, double y) {
    var hit = at(frame, x, y);
    if (hit != null && hit.selection() instanceof Selection.Event(var position)) {
      return position;
    }
    var isOnArrow = hit != null && hit.selection() instanceof Selection.Frame;
    var best = -1L;
    var nearest = Double.MAX_VALUE;
    for (var shape : frame.arrows()) {
      var arrow = shape.arrow();
      if (isOnArrow && !isOf(shape, hit)) {
        continue;
      }
      var toStart = Math.hypot(shape.x1() - x, shape.y1() - y);
      if (shape.hasStart() && toStart < nearest) {
        nearest = toStart;
        best = arrow.sentPosition();
      }
      var toEnd = Math.hypot(shape.x2() - x, shape.y2() - y);
      if (shape.hasEnd() && shape.outcome().isDelivered() && toEnd < nearest) {
        nearest = toEnd;
        best = arrow.endPosition();
      }
    }
    for (var shape : frame.marks()) {
      var distance = Math.hypot(shape.x() - x, shape.y() - y);
      if (!isOnArrow && distance < nearest) {
        nearest = distance;
        best = shape.mark().position();
      }
    }
    return best;
  }

  private static boolean isOf(DiagramFrame.ArrowShape shape, @Nullable Hit hit) {
    return hit != null
        && hit.selection() instanceof Selection.Frame(var key, _, var sent)
        && key.equals(shape.arrow().key())
        && sent == shape.arrow().sentPosition();
  }

  private static @Nullable Hit mark(DiagramFrame frame, double x, double y) {
    Hit best = null;
    var reach = Math.max(MARK_HIT_RADIUS, 0.7 * frame.plot().em());
    var nearest = Math.min(reach, Math.max(4, 0.6 * frame.lanes().pitch()));
    for (var shape : frame.marks()) {
      var distance = Math.hypot(shape.x() - x, shape.y() - y);
      if (distance <= nearest) {
        nearest = distance;
        best = new Hit(new Selection.Event(shape.mark().position()), shape.mark().position());
      }
    }
    for (var shape : frame.events()) {
      var distance = Math.hypot(shape.x() - x, shape.y() - y);
      if (distance <= nearest) {
        nearest = distance;
        best = new Hit(new Selection.Event(shape.event().position()), shape.event().position());
      }
    }
    return best;
  }

  private static @Nullable Hit arrow(DiagramFrame frame, double x, double y) {
    Arrow best = null;
    var nearest = HIT_RADIUS;
    for (var shape : frame.arrows()) {
      var distance = distance(shape, x, y);
      if (distance < nearest || (distance == nearest && best == null)) {
        nearest = distance;
        best = shape.arrow();
      }
    }
    return best == null
        ? null
        : new Hit(
            new Selection.Frame(best.key(), best.link(), best.sentPosition()),
            best.isInFlight() || best.outcome() == Arrow.Outcome.UNKNOWN
                ? best.sentPosition()
                : best.endPosition());
  }

  static double distance(DiagramFrame.ArrowShape shape, double x, double y) {
    return shape.course().distanceTo(new Point(x, y));
  }
}
