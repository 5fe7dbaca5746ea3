package hearsay.ui.graph.flight;

import hearsay.journal.event.FrameKey;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Highlights;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// The painter of the graph's animated layer: messages, their effects and highlights. Painting
/// needs no window, so it can be benchmarked headless.
public final class GraphPainter {
  /// The ratio of a message dot's clickable radius to its drawn radius. The ratio is large because
  /// small, fast dots are hard to click.
  private static final double HIT_RADIUS_FACTOR = 4;

  /// The smallest font size of a badge, in pixels.
  private static final double MIN_BADGE_EM = 13;

  // The most that a large badge takes: of its link's length, of an island's shorter edge, and as
  // its
  // font size in the island's em.
  private static final double LEADER_SHARE = 0.75;
  private static final double LEADER_BREADTH = 0.4;
  private static final double LEADER_EMS = 2.4;

  /// The arrowhead of a name is larger, so that it stands out from the ring around that name.
  private static final double NAME_ARROW_EMS = 1.7;

  private final BadgePainter badgePainter;
  private final BadgePainter nameArrows;
  private final MessagePainter messagePainter;
  private final EffectPainter effectPainter;
  private final HighlightPainter highlightPainter;
  private final CardPlan plan;

  public GraphPainter(Palette palette, CardPlan plan, boolean isMotionReduced) {
    var em = dotEm(plan.metrics());
    this.plan = plan;
    this.badgePainter = new BadgePainter(palette, Math.max(MIN_BADGE_EM, em));
    this.nameArrows = new BadgePainter(palette, NAME_ARROW_EMS * Math.max(MIN_BADGE_EM, em));
    this.messagePainter = new MessagePainter(palette, em, isMotionReduced);
    this.highlightPainter = new HighlightPainter(palette, plan, messagePainter);
    this.effectPainter =
        new EffectPainter(palette, messagePainter, plan.metrics(), isMotionReduced);
  }

  /// The font size from which the size of message dots is derived.
  static double dotEm(CardMetrics metrics) {
    return switch (metrics.size()) {
      case FULL -> metrics.em();
      case SMALL -> 0.75 * metrics.em();
      case DOT -> Math.min(11, 0.27 * metrics.width());
    };
  }

  /// The font size from which the width of links is derived. Larger clusters get thinner links.
  public static double linkEm(CardMetrics metrics) {
    return switch (metrics.size()) {
      case FULL -> metrics.em();
      case SMALL -> 0.7 * metrics.em();
      case DOT -> 7;
    };
  }

  public double dotRadius() {
    return messagePainter.radius();
  }

  /// Paints one frame, positioning messages by `clusterNanos` and fading effects by `realNanos`.
  public void paint(
      Surface surface,
      FlightTable flights,
      List<MessageEffect> effects,
      boolean showsActiveLinks,
      Highlights highlights,
      long clusterNanos,
      long realNanos) {
    if (showsActiveLinks) {
      messagePainter.paintActiveLinks(surface, flights);
    }
    highlightPainter.paintLinks(surface, highlights);
    var badges = badges(flights, clusterNanos);
    messagePainter.paint(surface, flights, badges.keySet(), clusterNanos);
    effectPainter.paint(surface, effects, plan, realNanos);
    IntToDoubleFunction opacity = dot -> flights.opacity(dot, flights.fraction(dot, clusterNanos));
    // All arrowheads come first, so that none covers another badge's text.
    badges.forEach(
        (dot, box) ->
            surface.faded(
                opacity.applyAsDouble(dot),
                () ->
                    (flights.isNamed(dot) ? nameArrows : painter(flights, dot))
                        .paintArrowhead(
                            surface,
                            flights.hasNewState(dot) || flights.isNamed(dot),
                            box,
                            heading(flights, dot, box))));
    badges.forEach(
        (dot, box) ->
            surface.faded(
                opacity.applyAsDouble(dot),
                () ->
                    painter(flights, dot)
                        .paint(surface, flights.content(dot), flights.hasNewState(dot), box)));
  }

  /// A name points straight at its receiver, because the steep ends of an arc point at no node.
  private static Segment heading(FlightTable flights, int dot, Box badge) {
    var route = flights.route(dot);
    return flights.isNamed(dot)
        ? new Segment(route.start(), route.end())
        : route.headingNear(badge.center());
  }

  /// Paints a ring around a message, if it is moving.
  public void paintRing(
      Surface surface, FlightTable flights, @Nullable FrameKey frame, long clusterNanos) {
    if (frame != null) {
      highlightPainter.paintRing(
          surface, frame, flights, badges(flights, clusterNanos), clusterNanos);
    }
  }

  /// The bounds of the messages that are drawn as badges, by their index in `flights`.
  Map<Integer, Box> badges(FlightTable flights, long clusterNanos) {
    return BadgeLayout.of(
        flights, dot -> painter(flights, dot), plan.boxes().values(), clusterNanos);
  }

  private BadgePainter painter(FlightTable flights, int dot) {
    if (!flights.isLeader(dot)) {
      return badgePainter;
    }
    var island = plan.islands().getFirst();
    var route = flights.route(dot);
    return badgePainter.enlarged(
        flights.content(dot),
        route.heading(0.5),
        LEADER_SHARE * route.length(),
        LEADER_BREADTH * Math.min(island.body().width(), island.body().height()),
        LEADER_EMS * island.em());
  }

  /// How far the arrowhead of a badge extends beyond its frame, in pixels.
  double arrowLength() {
    return badgePainter.arrowLength();
  }

  double hitRadius(MessageShape kind) {
    return HIT_RADIUS_FACTOR * messagePainter.radius(kind);
  }
}
