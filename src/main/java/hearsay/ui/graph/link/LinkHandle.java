package hearsay.ui.graph.link;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.style.Styles;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// The scissors button that cuts or heals a hovered link. The button appears near the mouse and
/// stays in place while the mouse approaches.
public final class LinkHandle extends StackPane {
  static final double RADIUS = 15;

  /// The button's distance from the mouse, in pixels. The offset prevents accidental link cuts.
  private static final double MOUSE_OFFSET = 36;

  private @Nullable LinkLine line;
  private Point center = new Point(0, 0);

  LinkHandle() {
    var sign = Styles.styled(new Region(), "sign");
    getChildren().add(sign);
    getStyleClass().add("link-handle");
    setId("link-handle");
    setManaged(false);
    setVisible(false);
  }

  void show(LinkLine pointedAt, Point mouse) {
    var isSame = line != null && line.segment().equals(pointedAt.segment());
    if (!isSame || center.distance(mouse) > 1.5 * MOUSE_OFFSET) {
      center = beside(pointedAt.segment(), mouse);
    }
    line = pointedAt;
    Styles.toggle(this, "heals", pointedAt.isSevered());
    resizeRelocate(center.x() - RADIUS, center.y() - RADIUS, 2 * RADIUS, 2 * RADIUS);
    setVisible(true);
  }

  void hide() {
    line = null;
    setVisible(false);
  }

  /// Hides the button while the mouse is over a message. If the mouse is also over the button, the
  /// button later reappears in the same place.
  void hideTemporarily(Point mouse) {
    line = at(mouse);
    setVisible(false);
  }

  /// Returns the button's centre, which is a short distance along the link from the mouse. If the
  /// link is too short for that, the centre is beside the link.
  static Point beside(Segment link, Point mouse) {
    var at = link.nearestFraction(mouse);
    var along = MOUSE_OFFSET / link.length();
    var left = Math.max(at, 1 - at) * link.length() - MOUSE_OFFSET;
    if (left >= RADIUS) {
      return link.at(at <= 0.5 ? at + along : at - along);
    }
    var on = link.at(at);
    return new Point(
        on.x() - along * (link.end().y() - link.start().y()),
        on.y() + along * (link.end().x() - link.start().x()));
  }

  /// The link that a click at this point cuts or heals; null if the point is not on the button.
  public @Nullable LinkLine at(Point point) {
    return center.distance(point) <= RADIUS ? line : null;
  }

  Box box() {
    return Box.around(center, 2 * RADIUS, 2 * RADIUS);
  }
}
