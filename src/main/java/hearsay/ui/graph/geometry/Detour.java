package hearsay.ui.graph.geometry;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/// A router that bends lines around cards. A line that passed behind a card would seem to end
/// there.
public final class Detour {
  /// With more than this many cards, lines are drawn straight instead of being routed around cards.
  private static final int MAX_CARDS = 14;

  /// The distance between a card and the bend of a line routed around it, in pixels.
  private static final double BEND_DISTANCE = 7;

  private Detour() {}

  private record Route(List<Segment> legs, double length) {
    Point end() {
      return legs.getLast().end();
    }

    Route to(Point next) {
      var leg = new Segment(end(), next);
      return new Route(
          Stream.concat(legs.stream(), Stream.of(leg)).toList(), length + leg.length());
    }
  }

  /// Returns the shortest unobstructed path, or the straight line if there is none. Uses A* on the
  /// visibility graph of the cards' corners (Lozano-Pérez and Wesley, 1979).
  public static List<Segment> legs(Box from, Point to, Collection<Box> cards) {
    var straight = new Segment(from.exitToward(to), to);
    var others = cards.stream().filter(card -> !card.equals(from)).toList();
    if (cards.size() > MAX_CARDS || isFree(straight, others)) {
      return List.of(straight);
    }
    var unreached = new LinkedHashSet<Point>();
    others.forEach(card -> unreached.addAll(card.grown(BEND_DISTANCE).corners()));
    var routes =
        new PriorityQueue<Route>(
            Comparator.comparingDouble(route -> route.length() + route.end().distance(to)));
    for (var bend : unreached) {
      var first = new Segment(nearest(from, bend), bend);
      routes.add(new Route(List.of(first), first.length()));
    }
    unreached.add(to);
    while (!routes.isEmpty()) {
      var route = routes.remove();
      if (unreached.contains(route.end()) && isFree(route.legs().getLast(), others)) {
        if (route.end().equals(to)) {
          return route.legs();
        }
        unreached.remove(route.end());
        unreached.forEach(next -> routes.add(route.to(next)));
      }
    }
    return List.of(straight);
  }

  /// The card's point nearest to `to`, moved slightly inward to allow for rounded corners.
  private static Point nearest(Box card, Point to) {
    var inner =
        card.grown(card.width() == card.height() ? -0.15 * card.width() : -BEND_DISTANCE / 2);
    return new Point(
        Math.clamp(to.x(), inner.x(), inner.right()),
        Math.clamp(to.y(), inner.y(), inner.bottom()));
  }

  private static boolean isFree(Segment leg, List<Box> cards) {
    return cards.stream().map(card -> card.grown(BEND_DISTANCE / 4)).noneMatch(leg::crosses);
  }
}
