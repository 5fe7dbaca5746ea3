package hearsay.ui.graph.model;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.stream.IntStream;

/// The shapes of the links that bend around cards. A shape moves, turns and grows with its two
/// cards, so that neither an animation nor zooming routes a link again.
///
/// @param shapes by undirected link, with the centres of its cards at (0, 0) and (1, 0)
public record Bends(Map<Link, Route> shapes) {
  public static final Bends NONE = new Bends(Map.of());

  private static final Route STRAIGHT = new Route(new Segment(new Point(0, 0), new Point(1, 0)));

  /// The number of legs of a shape that is turning into another.
  private static final int BLENDED_LEGS = 32;

  public Bends {
    shapes = Map.copyOf(shapes);
  }

  /// The shape of a route between two cards.
  public static Route shape(Box from, Route route, Box to) {
    var axis = new Segment(from.center(), to.center());
    var points = new ArrayList<>(route.points());
    points.set(0, axis.start());
    points.set(points.size() - 1, axis.end());
    return Route.through(points.stream().map(axis::relative).toList());
  }

  /// The visible path of a link between the cards `from` and `to`.
  Route route(Link link, Box from, Box to) {
    var shape = shapes.isEmpty() ? null : shapes.get(link.undirected());
    if (shape == null) {
      return new Route(Segment.between(from, to));
    }
    if (!link.equals(link.undirected())) {
      return route(link.reversed(), to, from).reversed();
    }
    var axis = new Segment(from.center(), to.center());
    return Route.between(from, shape.points().stream().map(axis::absolute).toList(), to);
  }

  /// Interpolates between these shapes (0) and others (1).
  public Bends toward(Bends others, double fraction) {
    var links = new HashSet<>(shapes.keySet());
    links.addAll(others.shapes.keySet());
    var blended = new HashMap<Link, Route>();
    for (var link : links) {
      var one = shapes.getOrDefault(link, STRAIGHT);
      var other = others.shapes.getOrDefault(link, STRAIGHT);
      var points =
          IntStream.rangeClosed(0, BLENDED_LEGS)
              .mapToDouble(step -> (double) step / BLENDED_LEGS)
              .mapToObj(along -> one.at(along).toward(other.at(along), fraction));
      blended.put(link, Route.through(points.toList()));
    }
    return new Bends(blended);
  }
}
