package hearsay.viz.graph;

import hearsay.lab.Selection;
import hearsay.lab.ShownMoment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// The dots that a hand may mean: those of now, and those that it saw a moment ago and that have
/// landed since. Application thread only.
final class RecentFlights {
  /// How long a dot can be gone from under a mouse that still meant it. Real time.
  private static final long REACTION_NANOS = 200_000_000;

  private static final double RING = 6;

  /// The latest first.
  private final Deque<Shown> tables = new ArrayDeque<>();

  /// @param untilNanos of the cluster's clock, when it was shown last
  private record Shown(FlightTable flights, long untilNanos) {}

  /// These are in the picture.
  void show(FlightTable flights, ShownMoment now) {
    if (now.isJump()) {
      tables.clear();
    }
    tables.removeIf(shown -> shown.flights() == flights || shown.untilNanos() <= since(now));
    // Where time stands still, what is replaced was not seen moving.
    tables.removeIf(shown -> shown.untilNanos() >= now.clusterNanos());
    tables.addFirst(new Shown(flights, now.clusterNanos()));
  }

  /// The dot nearest to a point; one that still flies before one that has landed.
  ///
  /// @param isNewsOnly whether those that teach nothing leave what is below them to the mouse
  Optional<PointedDot> near(
      Point point, GraphPainter painter, ShownMoment now, boolean isNewsOnly) {
    var nanos = now.clusterNanos();
    for (var shown : tables) {
      var flights = shown.flights();
      var found = flights.near(point, isNewsOnly, painter::reach, since(now), nanos);
      if (found.isPresent()) {
        var dot = found.getAsInt();
        var frame =
            new Selection.Frame(flights.frame(dot), flights.link(dot), flights.position(dot));
        return Optional.of(
            new PointedDot(frame, flights.place(dot, nanos), painter.dotRadius() + RING));
      }
      if (now.snapshot().isPaused() || !now.isLive()) {
        break; // what stands still is hit where it stands
      }
    }
    return Optional.empty();
  }

  private static long since(ShownMoment now) {
    return now.clusterNanos() - (long) (REACTION_NANOS * now.snapshot().clockRate());
  }
}
