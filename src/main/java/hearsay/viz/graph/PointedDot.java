package hearsay.viz.graph;

import hearsay.lab.Selection;
import hearsay.lab.ShownMoment;
import java.util.Optional;

/// A moving dot that the mouse means.
///
/// @param at where it is now, @param radius of a ring around it
record PointedDot(Selection.Frame frame, Point at, double radius) {
  /// How long a dot can be gone from under a mouse that still meant it.
  private static final long REACTION_NANOS = 200_000_000;

  private static final double RING = 6;

  /// The one nearest to a point.
  ///
  /// @param isNewsOnly whether those that teach nothing leave what is below them to the mouse
  static Optional<PointedDot> near(
      Point point, FlightTable flights, GraphPainter painter, ShownMoment now, boolean isNewsOnly) {
    var nanos = now.clusterNanos();
    var since = nanos - (long) (REACTION_NANOS * now.snapshot().clockRate());
    return flights.near(point, isNewsOnly, painter::reach, since, nanos).stream()
        .mapToObj(
            dot ->
                new PointedDot(
                    new Selection.Frame(
                        flights.frame(dot), flights.link(dot), flights.position(dot)),
                    flights.place(dot, nanos),
                    painter.dotRadius() + RING))
        .findFirst();
  }
}
