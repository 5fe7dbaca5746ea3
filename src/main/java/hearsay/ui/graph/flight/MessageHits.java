package hearsay.ui.graph.flight;

import hearsay.journal.event.FrameKey;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntToDoubleFunction;

/// Hit testing for the moving messages of one frame.
public record MessageHits(
    FlightTable flights, LinkFrame links, GraphPainter painter, ShownMoment now) {
  /// How long, in real time, a position stays clickable after a dot has passed it.
  private static final long REACTION_NANOS = 200_000_000;

  /// The hit radius of a moving message along its own link, in pixels. It is large because users
  /// often miss a moving message by 100 pixels.
  private static final double ALONG_LINK = 160;

  /// The least radius within which a dot takes a click, in pixels.
  private static final double MIN_CLICK_RADIUS = 8;

  /// Finds the message that a context menu at this point is for. Routine messages pass all the
  /// time, so they count only while they stand still.
  public Optional<FrameKey> near(Point point) {
    var isMoving = isMoving();
    var pointedAt =
        LinkHits.at(links, point).filter(_ -> isMoving).map(line -> line.pair().undirected());
    IntToDoubleFunction reach =
        dot ->
            pointedAt.equals(Optional.of(flights.link(dot).undirected()))
                ? ALONG_LINK
                : painter.hitRadius();
    var nanos = now.clusterNanos();
    var since = nanos - (long) (REACTION_NANOS * now.snapshot().clockRate());
    return badgeAt(point)
        .or(() -> flights.near(point, isMoving, reach, since, nanos).stream().boxed().findAny())
        .map(flights::frame);
  }

  /// Finds the message that a click at this point picks. Only one that stands still or has its name
  /// counts, and only where it is drawn, so that the rest of its link can still be cut.
  public Optional<FrameKey> pickedAt(Point point) {
    if (isMoving()) {
      return badgeAt(point).filter(_ -> flights.areNamed()).map(flights::frame);
    }
    var nanos = now.clusterNanos();
    var reach = Math.max(MIN_CLICK_RADIUS, painter.dotRadius());
    return badgeAt(point)
        .or(() -> arrowheadAt(point))
        .or(() -> flights.near(point, false, _ -> reach, nanos, nanos).stream().boxed().findAny())
        .map(flights::frame);
  }

  private boolean isMoving() {
    return now.isLive() && !now.snapshot().isPaused();
  }

  /// Finds the link of the message whose badge covers a point.
  public Optional<LinkLine> linkOfBadge(Point point) {
    return badgeAt(point)
        .map(dot -> flights.link(dot).undirected())
        .flatMap(pair ->
            links.lines().stream().filter(it -> it.pair().undirected().equals(pair)).findAny());
  }

  private Optional<Integer> badgeAt(Point point) {
    return badge((_, box) -> box.contains(point));
  }

  private Optional<Integer> arrowheadAt(Point point) {
    return badge((dot, box) ->
        box.grown(painter.arrowLength()).contains(point)
            && flights.route(dot).nearestFraction(point)
                > flights.route(dot).nearestFraction(box.center()));
  }

  private Optional<Integer> badge(BiPredicate<Integer, Box> isHit) {
    return painter.badges(flights, now.clusterNanos()).entrySet().stream()
        .filter(badge -> isHit.test(badge.getKey(), badge.getValue()))
        .map(Map.Entry::getKey)
        .findAny();
  }
}
