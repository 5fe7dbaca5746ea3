package hearsay.ui.graph.flight;

import hearsay.journal.event.FrameKey;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.Highlights;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The painter of the graph's animated layer: messages, their effects and highlights. Painting
/// needs no window, so it can be benchmarked headless.
public final class GraphPainter {
  /// The ratio of a message dot's clickable radius to its drawn radius. The ratio is large because
  /// small, fast dots are hard to click.
  private static final double HIT_RADIUS_FACTOR = 4;

  private final MessagePainter messagePainter;
  private final EffectPainter effectPainter;
  private final HighlightPainter highlightPainter;
  private final LandingStage stage;
  private final IdentityHashMap<Token, Optional<Motion>> motions = new IdentityHashMap<>();

  public GraphPainter(LandingStage stage, boolean isMotionReduced) {
    var palette = stage.palette();
    var metrics = stage.plan().metrics();
    this.stage = stage;
    messagePainter = new MessagePainter(palette, dotEm(metrics));
    highlightPainter = new HighlightPainter(palette, stage.plan());
    effectPainter = new EffectPainter(palette, messagePainter.radius(), isMotionReduced);
  }

  /// The font size from which the size of message dots is derived.
  static double dotEm(CardMetrics metrics) {
    return switch (metrics.size()) {
      case FULL -> metrics.em();
      case SMALL -> 0.75 * metrics.em();
      case TINY -> Math.min(14, 0.3 * metrics.width());
    };
  }

  /// The font size from which the width of links is derived. Larger clusters get thinner links.
  public static double linkEm(CardMetrics metrics) {
    return switch (metrics.size()) {
      case FULL -> metrics.em();
      case SMALL -> 0.7 * metrics.em();
      case TINY -> 7;
    };
  }

  public double dotRadius() {
    return messagePainter.radius();
  }

  /// Paints what passes under the cards, positioning messages by `clusterNanos` and fading effects
  /// by `realNanos`.
  public void paint(
      Surface surface,
      FlightTable flights,
      List<MessageEffect> effects,
      boolean showsActiveLinks,
      Highlights highlights,
      long clusterNanos,
      long realNanos) {
    if (showsActiveLinks) {
      messagePainter.paintActiveLinks(surface, flights, clusterNanos);
    }
    highlightPainter.paintLinks(surface, highlights);
    messagePainter.paint(surface, flights, false, clusterNanos);
    effectPainter.paint(surface, effects, stage.plan(), realNanos);
  }

  /// Paints the moving messages that land, which belong above the cards.
  public void paintTokens(Surface surface, FlightTable flights, long clusterNanos) {
    messagePainter.paint(surface, flights, true, clusterNanos);
    for (int dot = flights.size() - 1; dot >= 0; dot--) {
      double time = time(flights, dot, clusterNanos);
      motion(flights, dot, clusterNanos).ifPresent(it -> it.paint(surface, time));
    }
  }

  /// Returns the places of the messages that are in a dock, or about to be.
  public List<Box> docked(FlightTable flights, long clusterNanos) {
    var boxes = new ArrayList<Box>();
    for (int dot = 0; dot < flights.size(); dot++) {
      double time = time(flights, dot, clusterNanos);
      motion(flights, dot, clusterNanos).ifPresent(it -> boxes.addAll(it.docked(time)));
    }
    return boxes;
  }

  private static double time(FlightTable flights, int dot, long clusterNanos) {
    return Math.min(Motion.OVERDUE, flights.fraction(dot, clusterNanos));
  }

  private Optional<Motion> motion(FlightTable flights, int dot, long clusterNanos) {
    var token = flights.token(dot);
    return token == null || flights.isGone(dot, flights.fraction(dot, clusterNanos))
        ? Optional.empty()
        : motion(token);
  }

  /// Returns the motion of a token that comes from its sender, which is kept for the next frames.
  public Optional<Motion> motion(Token token) {
    return motions.computeIfAbsent(token, it -> stage.motion(it, null));
  }

  /// Call it when there are new tokens, or the slots of a card may have moved.
  public void forgetMotions() {
    motions.clear();
  }

  /// Paints a ring around a message, while it is on its link.
  public void paintRing(
      Surface surface, FlightTable flights, @Nullable FrameKey frame, long clusterNanos) {
    for (int dot = 0; frame != null && dot < flights.size(); dot++) {
      if (flights.frame(dot).equals(frame)) {
        var box = badges(flights, clusterNanos).get(dot);
        if (flights.token(dot) == null) {
          var ring = Box.around(flights.pointAt(dot, clusterNanos), dotRadius(), dotRadius());
          highlightPainter.paintRing(
              surface, ring.grown(flights.lands(dot) ? dotRadius() / 2 : 0), dotRadius());
        } else if (box != null) {
          highlightPainter.paintRing(surface, box, 0.4 * stage.em());
        }
      }
    }
  }

  /// The bounds of the tokens that are on their links, by their index in `flights`.
  public Map<Integer, Box> badges(FlightTable flights, long clusterNanos) {
    var boxes = new LinkedHashMap<Integer, Box>();
    for (int index = 0; index < flights.size(); index++) {
      int dot = index;
      motion(flights, dot, clusterNanos)
          .flatMap(it -> it.bounds(time(flights, dot, clusterNanos)))
          .ifPresent(box -> boxes.put(dot, box));
    }
    return boxes;
  }

  /// How far the arrowhead of a token extends beyond it, in pixels.
  double arrowLength() {
    return stage.badges().arrowLength();
  }

  double hitRadius() {
    return HIT_RADIUS_FACTOR * dotRadius();
  }
}
