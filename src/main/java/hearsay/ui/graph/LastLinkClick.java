package hearsay.ui.graph;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkLine;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// Keeps a clicked link under the pointer after the cards have moved, so that a second click undoes
/// the first. That ends when the pointer moves on. JavaFX thread only.
final class LastLinkClick {
  /// How far the pointer may stray, in pixels.
  private static final double REACH = 20;

  private final Region shield = new Region();
  private Point place = new Point(0, 0);
  private @Nullable Link link;
  private Optional<Route> route = Optional.empty();

  LastLinkClick() {
    shield.setManaged(false);
    forget();
  }

  /// An invisible node that belongs above the cards, and takes the click from one that slid there.
  Node shield() {
    return shield;
  }

  void remember(Link clicked, Point mouse, LinkFrame links) {
    route = links.line(clicked).map(LinkLine::route);
    link = clicked;
    place = mouse;
    shield.resizeRelocate(mouse.x() - REACH, mouse.y() - REACH, 2 * REACH, 2 * REACH);
  }

  void forget() {
    link = null;
    shield.setVisible(false);
  }

  /// Returns the clicked direction of the link if the link has moved and the pointer has not.
  Optional<Link> follow(Point mouse, LinkFrame links) {
    if (Math.abs(mouse.x() - place.x()) > REACH || Math.abs(mouse.y() - place.y()) > REACH) {
      forget();
    }
    var moved =
        Optional.ofNullable(link).filter(it -> !links.line(it).map(LinkLine::route).equals(route));
    shield.setVisible(moved.isPresent());
    return moved;
  }
}
