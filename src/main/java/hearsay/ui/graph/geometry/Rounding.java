package hearsay.ui.graph.geometry;

import java.util.ArrayList;
import java.util.List;

/// Turns the corners of a route into curves that are as wide as the cards beside them allow.
final class Rounding {
  /// The largest angle between two legs of a curve, in radians.
  private static final double STEP = 0.06;

  /// How far from a corner a curve may start, in pixels.
  private static final double MAX_REACH = 160;

  private Rounding() {}

  /// @param spacing the distance, in pixels, that the route should keep from the `cards`
  static Route of(Route route, List<Box> cards, double spacing) {
    if (route.isStraight()) {
      return route;
    }
    var legs = route.legs();
    var points = new ArrayList<>(List.of(route.start()));
    for (var i = 1; i < legs.size(); i++) {
      // A leg between two corners serves both.
      var before = (i == 1 ? 0.9 : 0.45) * legs.get(i - 1).length();
      var after = (i == legs.size() - 1 ? 0.9 : 0.45) * legs.get(i).length();
      var reach = Math.min(MAX_REACH, Math.min(before, after));
      var curve = curve(legs.get(i - 1), legs.get(i), reach);
      while (reach > 1 && !isClear(curve, legs.get(i).start(), cards, spacing)) {
        reach *= 0.75;
        curve = curve(legs.get(i - 1), legs.get(i), reach);
      }
      points.addAll(curve);
    }
    points.add(route.end());
    return Route.through(points);
  }

  /// A quadratic Bézier curve that leaves one leg and joins the next `reach` pixels from their
  /// corner.
  private static List<Point> curve(Segment in, Segment out, double reach) {
    var corner = in.end();
    var first = in.at(1 - reach / in.length());
    var last = out.at(reach / out.length());
    var steps = 1 + (int) (in.angleTo(out) / STEP);
    var points = new ArrayList<Point>();
    for (var step = 0; step <= steps; step++) {
      var fraction = (double) step / steps;
      points.add(first.toward(corner, fraction).toward(corner.toward(last, fraction), fraction));
    }
    return points;
  }

  /// Whether a curve keeps most of its corner's distance from each card, and thus its lane.
  private static boolean isClear(List<Point> curve, Point corner, List<Box> cards, double spacing) {
    var route = Route.through(curve);
    return route.distance(corner) <= 0.6 * spacing
        && cards.stream()
            .noneMatch(card ->
                route.crosses(card.grown(Math.min(0.6 * spacing, 0.6 * distance(corner, card)))));
  }

  private static double distance(Point point, Box card) {
    var center = card.center();
    return Math.max(
        Math.abs(point.x() - center.x()) - card.width() / 2,
        Math.abs(point.y() - center.y()) - card.height() / 2);
  }
}
