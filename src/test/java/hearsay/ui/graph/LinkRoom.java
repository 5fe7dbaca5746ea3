package hearsay.ui.graph;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkRouter;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Decides without the router whether a link has room to avoid the cards: a flood fill must reach
/// one end from the other through corridors between the cards, and the links must be few enough.
public final class LinkRoom {
  /// Half the width of a corridor, and the step of the flood fill, in pixels.
  private static final double CLEARANCE = 12;

  private static final double STEP = 4;

  /// The distance from which two links can be told apart, in pixels.
  private static final double APART = 3;

  private LinkRoom() {}

  /// The links that cross a third card although there is room to avoid it.
  public static List<Link> needlessCrossings(LinkFrame frame, Map<String, Box> cards) {
    var hindered =
        frame.lines().stream()
            .map(LinkLine::pair)
            .filter(pair -> crosses(straight(pair, cards), pair, cards, CLEARANCE / 2));
    if (hindered.count() > LinkRouter.MAX_BENT) {
      return List.of();
    }
    return frame.lines().stream()
        .filter(line -> crosses(line.route(), line.pair(), cards, 0) && hasRoom(line.pair(), cards))
        .map(LinkLine::pair)
        .toList();
  }

  /// Whether no other link or its mark lies on a point of a line.
  public static boolean isAlone(Point at, LinkLine line, LinkFrame frame) {
    return frame.lines().stream()
        .filter(other -> !other.equals(line))
        .allMatch(other -> {
          var mark = frame.marks().get(other.pair());
          return other.route().distance(at) > APART
              && (mark == null || !mark.grown(APART).contains(at));
        });
  }

  private static Route straight(Link pair, Map<String, Box> cards) {
    return new Route(Segment.between(card(pair.from(), cards), card(pair.to(), cards)));
  }

  private static boolean crosses(Route route, Link pair, Map<String, Box> cards, double margin) {
    return others(pair, cards, margin).stream().anyMatch(route::crosses);
  }

  private static boolean hasRoom(Link pair, Map<String, Box> cards) {
    var walls = others(pair, cards, CLEARANCE);
    var left = cards.values().stream().mapToDouble(Box::x).min().orElseThrow();
    var top = cards.values().stream().mapToDouble(Box::y).min().orElseThrow();
    var right = cards.values().stream().mapToDouble(Box::right).max().orElseThrow();
    var bottom = cards.values().stream().mapToDouble(Box::bottom).max().orElseThrow();
    var area = new Box(left, top, right - left, bottom - top);
    var center = card(pair.from(), cards).center();
    var open = new ArrayDeque<>(List.of(new Point(Math.rint(center.x()), Math.rint(center.y()))));
    var seen = new HashSet<>(open);
    while (!open.isEmpty() && !card(pair.to(), cards).contains(open.getFirst())) {
      var at = open.remove();
      for (var step : new Box(-STEP, -STEP, 2 * STEP, 2 * STEP).corners()) {
        var next = new Point(at.x() + step.x(), at.y() + step.y());
        if (area.contains(next)
            && seen.add(next)
            && walls.stream().noneMatch(it -> it.contains(next))) {
          open.add(next);
        }
      }
    }
    return !open.isEmpty();
  }

  private static List<Box> others(Link pair, Map<String, Box> cards, double margin) {
    return cards.keySet().stream()
        .filter(name -> !Set.of(pair.from(), pair.to()).contains(name))
        .map(name -> card(name, cards).grown(margin))
        .toList();
  }

  private static Box card(String name, Map<String, Box> cards) {
    return Objects.requireNonNull(cards.get(name));
  }
}
