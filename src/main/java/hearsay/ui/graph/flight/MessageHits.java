package hearsay.ui.graph.flight;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/// Hit testing for moving messages. A message stays clickable briefly after it arrives, to allow
/// for the user's reaction time. JavaFX thread only.
public final class MessageHits {
  /// How long, in real time, a position stays clickable after a dot has passed it.
  private static final long REACTION_NANOS = 200_000_000;

  /// The hit radius of a message, in pixels, when a missed click would cut the message's link. The
  /// radius is large because users often miss a moving message by 100 pixels.
  private static final double ALONG_LINK = 160;

  private static final double RING = 6;

  /// The recently displayed tables of in-flight messages, latest first.
  private final Deque<Shown> tables = new ArrayDeque<>();

  /// @param untilNanos the cluster time at which the table was last displayed
  private record Shown(FlightTable flights, long untilNanos) {}

  public void show(FlightTable flights, ShownMoment now) {
    if (now.isJump()) {
      tables.clear();
    }
    tables.removeIf(shown -> shown.flights() == flights || shown.untilNanos() <= since(now));
    // While paused, a replaced table was never seen moving.
    tables.removeIf(shown -> shown.untilNanos() >= now.clusterNanos());
    tables.addFirst(new Shown(flights, now.clusterNanos()));
  }

  /// Finds the message nearest to a point, preferring messages that are still in flight.
  ///
  /// @param isCutting whether a click that misses the message would cut its link. If true, only
  ///   messages that carry new state are considered, and their hit radius is much larger.
  public Optional<MessageHit> near(
      Point point, LinkFrame links, GraphPainter painter, ShownMoment now, boolean isCutting) {
    var nanos = now.clusterNanos();
    var isStill = now.snapshot().isPaused() || !now.isLive();
    var linkAtRisk =
        isCutting && !isStill
            ? LinkHits.at(links, point)
                .filter(line -> !line.isCut())
                .map(line -> line.pair().undirected())
            : Optional.<Link>empty();
    for (var shown : tables) {
      var flights = shown.flights();
      IntToDoubleFunction reach =
          dot ->
              linkAtRisk.filter(flights.link(dot).undirected()::equals).isPresent()
                  ? ALONG_LINK
                  : painter.hitRadius(flights.kind(dot));
      var badges = painter.badges(flights, nanos);
      var onBadge =
          badges.entrySet().stream()
              .filter(badge -> badge.getValue().contains(point))
              .mapToInt(Map.Entry::getKey)
              .filter(dot -> !isCutting || flights.hasNewState(dot))
              .findFirst();
      var found =
          onBadge.isPresent() ? onBadge : flights.near(point, isCutting, reach, since(now), nanos);
      if (found.isPresent()) {
        var dot = found.getAsInt();
        var frame =
            new Selection.Frame(flights.frame(dot), flights.link(dot), flights.position(dot));
        var box = badges.get(dot);
        return Optional.of(
            box != null
                ? new MessageHit(frame, box.center(), Math.hypot(box.width(), box.height()) / 2)
                : new MessageHit(frame, flights.pointAt(dot, nanos), painter.dotRadius() + RING));
      }
      if (isStill) {
        break; // stationary dots need no allowance for reaction time
      }
    }
    return Optional.empty();
  }

  private static long since(ShownMoment now) {
    return now.clusterNanos() - (long) (REACTION_NANOS * now.snapshot().clockRate());
  }
}
