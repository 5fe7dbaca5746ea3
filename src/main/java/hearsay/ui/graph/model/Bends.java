package hearsay.ui.graph.model;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    var origin = from.center();
    var dx = to.center().x() - origin.x();
    var dy = to.center().y() - origin.y();
    var squared = dx * dx + dy * dy;
    var bends = route.points().subList(1, route.legs().size());
    return Route.through(
        Stream.of(List.of(origin), bends, List.of(to.center()))
            .flatMap(List::stream)
            .map(it -> new Point(it.x() - origin.x(), it.y() - origin.y()))
            .map(
                it ->
                    new Point(
                        (it.x() * dx + it.y() * dy) / squared,
                        (it.y() * dx - it.x() * dy) / squared))
            .toList());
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
    var origin = from.center();
    var dx = to.center().x() - origin.x();
    var dy = to.center().y() - origin.y();
    var bends =
        shape.points().stream()
            .map(
                it ->
                    new Point(
                        origin.x() + it.x() * dx - it.y() * dy,
                        origin.y() + it.x() * dy + it.y() * dx));
    return Route.between(from, bends.toList(), to);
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
