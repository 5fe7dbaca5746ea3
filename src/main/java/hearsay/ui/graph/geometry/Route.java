package hearsay.ui.graph.geometry;

import hearsay.ui.draw.Surface;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The directed path of a link: one straight leg, or many short ones where it bends around cards.
/// Positions on it are fractions of its length, from 0 (start) to 1 (end).
public record Route(List<Segment> legs) {
  /// How far [#heading] looks back and ahead, in pixels, so that it turns without jumps.
  private static final double HEADING_REACH = 16;

  public Route {
    legs = List.copyOf(legs);
  }

  public Route(Segment straight) {
    this(List.of(straight));
  }

  /// Joins two or more points.
  public static Route through(List<Point> points) {
    var legs = new ArrayList<Segment>();
    for (var i = 1; i < points.size(); i++) {
      legs.add(new Segment(points.get(i - 1), points.get(i)));
    }
    return new Route(legs);
  }

  /// The visible part of the path that leads from one card through `bends` to another.
  public static Route between(Box from, List<Point> bends, Box to) {
    var points = new ArrayList<>(bends);
    points.removeIf(bend -> from.contains(bend) || to.contains(bend));
    if (points.isEmpty()) {
      return new Route(Segment.between(from, to));
    }
    points.addFirst(from.exitToward(points.getFirst()));
    points.addLast(to.exitToward(points.getLast()));
    return through(points);
  }

  public boolean isStraight() {
    return legs.size() == 1;
  }

  public Point start() {
    return legs.getFirst().start();
  }

  public Point end() {
    return legs.getLast().end();
  }

  /// The start, the bends and the end.
  public List<Point> points() {
    return Stream.concat(Stream.of(start()), legs.stream().map(Segment::end)).toList();
  }

  public double length() {
    var length = 0.0;
    for (var leg : legs) {
      length += leg.length();
    }
    return length;
  }

  /// The point at a position. Beyond its ends, the route goes straight on.
  public Point at(double fraction) {
    if (isStraight()) {
      return legs.getFirst().at(fraction);
    }
    var rest = fraction * length();
    var index = 0;
    while (index < legs.size() - 1 && rest > legs.get(index).length()) {
      rest -= legs.get(index++).length();
    }
    return legs.get(index).at(rest / Math.max(1e-9, legs.get(index).length()));
  }

  /// A segment that has the direction of the route at a position.
  public Segment heading(double fraction) {
    if (isStraight()) {
      return legs.getFirst();
    }
    var reach = HEADING_REACH / length();
    return new Segment(at(fraction - reach), at(fraction + reach));
  }

  /// A segment that has the direction of the route where it passes a point.
  public Segment headingNear(Point point) {
    return heading(nearestFraction(point));
  }

  /// The stretch from one position to a later one.
  public Route part(double from, double to) {
    var points = new ArrayList<>(List.of(at(from)));
    var length = length();
    var passed = 0.0;
    for (var leg : legs.subList(0, legs.size() - 1)) {
      passed += leg.length();
      if (passed > from * length && passed < to * length) {
        points.add(leg.end());
      }
    }
    points.add(at(to));
    return through(points);
  }

  public Route reversed() {
    return through(points().reversed());
  }

  /// A parallel route `pixels` to the right, as seen from the start toward the end.
  public Route offset(double pixels) {
    var points = new ArrayList<>(List.of(legs.getFirst().offset(pixels).start()));
    for (var i = 0; i < legs.size(); i++) {
      var next = legs.get(Math.min(i + 1, legs.size() - 1));
      var end = legs.get(i).offset(pixels).end();
      points.add(i == legs.size() - 1 ? end : end.toward(next.offset(pixels).start(), 0.5));
    }
    return through(points);
  }

  /// Like [#offset], for a route between two cards, at whose edges the result still ends.
  public Route lane(Box from, Box to, double pixels) {
    if (length() == 0) {
      return this;
    }
    // The line meets an edge at a slant, so a shifted end may lie under its card or short of it.
    var points = new ArrayList<>(offset(pixels).points());
    points.set(0, from.exitToward(from.center().toward(points.getFirst(), 4)));
    points.set(legs.size(), to.exitToward(to.center().toward(points.getLast(), 4)));
    return through(points);
  }

  /// The position closest to a point.
  public double nearestFraction(Point point) {
    if (isStraight()) {
      return legs.getFirst().nearestFraction(point);
    }
    var least = Double.MAX_VALUE;
    var nearest = 0.0;
    var passed = 0.0;
    for (var leg : legs) {
      if (leg.distance(point) < least) {
        least = leg.distance(point);
        nearest = passed + leg.nearestFraction(point) * leg.length();
      }
      passed += leg.length();
    }
    return nearest / passed;
  }

  /// Moves from one point near the route (0) to another (1), following the bends between them.
  public Point carry(Point from, Point to, double fraction) {
    var first = nearestFraction(from);
    var last = nearestFraction(to);
    var along = at(first + (last - first) * fraction);
    var chord = at(first).toward(at(last), fraction);
    var direct = from.toward(to, fraction);
    return new Point(direct.x() + along.x() - chord.x(), direct.y() + along.y() - chord.y());
  }

  public double distance(Point point) {
    var least = Double.MAX_VALUE;
    for (var leg : legs) {
      least = Math.min(least, leg.distance(point));
    }
    return least;
  }

  public boolean crosses(Segment other) {
    return legs.stream().anyMatch(other::crosses);
  }

  public boolean crosses(Box box) {
    return legs.stream().anyMatch(leg -> leg.crosses(box));
  }

  /// The x and y of each of the [#points] in turn.
  public double[] coordinates() {
    return points().stream().flatMapToDouble(it -> DoubleStream.of(it.x(), it.y())).toArray();
  }

  public void draw(Surface surface, double thickness, int argb) {
    if (isStraight()) {
      legs.getFirst().draw(surface, thickness, argb);
    } else {
      surface.polyline(coordinates(), thickness, length(), 0, argb);
    }
  }

  public void dashes(Surface surface, double thickness, double dash, double gap, int argb) {
    if (isStraight()) {
      legs.getFirst().dashes(surface, thickness, dash, gap, argb);
    } else {
      surface.polyline(coordinates(), thickness, dash, gap, argb);
    }
  }

  /// Draws an arrowhead that points along the route, with its tip at a position.
  public void chevron(
      Surface surface,
      double fraction,
      double depth,
      double halfWidth,
      double thickness,
      int argb) {
    heading(fraction)
        .chevron(surface, isStraight() ? fraction : 0.5, depth, halfWidth, thickness, argb);
  }
}
