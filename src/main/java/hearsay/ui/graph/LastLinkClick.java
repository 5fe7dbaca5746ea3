package hearsay.ui.graph;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Point;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// Keeps a clicked link under the pointer until the pointer moves on, so that a second click undoes
/// the first even if the cards have moved in between. JavaFX thread only.
final class LastLinkClick {
  /// How far the pointer may stray, in pixels.
  private static final double REACH = 5;

  private final Region shield = new Region();
  private Point place = new Point(0, 0);
  private @Nullable Link link;

  LastLinkClick() {
    shield.setManaged(false);
    forget();
  }

  /// An invisible node that belongs above the cards, and takes the click from one that slid there.
  Node shield() {
    return shield;
  }

  void remember(Link clicked, Point mouse) {
    link = clicked;
    place = mouse;
    shield.resizeRelocate(mouse.x() - REACH, mouse.y() - REACH, 2 * REACH, 2 * REACH);
    shield.setVisible(true);
  }

  void forget() {
    link = null;
    shield.setVisible(false);
  }

  /// Returns the clicked direction of the link if the pointer is still there, and else forgets it.
  Optional<Link> follow(Point mouse) {
    if (Math.abs(mouse.x() - place.x()) > REACH || Math.abs(mouse.y() - place.y()) > REACH) {
      forget();
    }
    return Optional.ofNullable(link);
  }
}
