package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.LinkWeight;

/// The drawable state of both directions of a link.
///
/// @param pair the forward direction, as given by [Link#undirected]
/// @param route the visible part between the cards
/// @param isEncrypted whether all its sockets use TLS
public record LinkLine(
    Link pair,
    Route route,
    LinkState forward,
    LinkState backward,
    LinkWeight weight,
    LinkDegradation degradation,
    boolean isEncrypted) {

  LinkLine with(LinkWeight other) {
    return new LinkLine(pair, route, forward, backward, other, degradation, isEncrypted);
  }

  boolean isHidden() {
    return weight == LinkWeight.HIDDEN;
  }

  boolean isStrong() {
    return weight.compareTo(LinkWeight.FAINT) > 0;
  }

  public boolean isSevered() {
    return forward == LinkState.SEVERED && backward == LinkState.SEVERED;
  }

  public boolean isOneWay() {
    return (forward == LinkState.SEVERED) != (backward == LinkState.SEVERED);
  }

  public boolean isCut() {
    return forward == LinkState.SEVERED || backward == LinkState.SEVERED;
  }

  boolean isDown() {
    return !isCut() && (forward == LinkState.DOWN || backward == LinkState.DOWN);
  }

  /// The direction of this link that starts at the end nearer to `point`.
  public Link leavingNearer(Point point) {
    return route.nearestFraction(point) <= 0.5 ? pair : pair.reversed();
  }

  LinkState state(Link direction) {
    return direction.equals(pair) ? forward : backward;
  }
}
