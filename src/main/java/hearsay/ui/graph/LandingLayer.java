package hearsay.ui.graph;

import hearsay.journal.description.Description;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.flight.LandingMarks;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.flight.Motion;
import hearsay.ui.graph.flight.Token;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.waiting.WaitingLayer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The ends of the messages that land: the last part of each [Motion], and the marks that follow.
/// JavaFX thread only.
final class LandingLayer {
  /// The part of the aftermath in which a card's total rolls.
  private static final double ROLL = 0.22;

  /// How long a comparison stands while the clock runs, and how long it then fades. It is gone
  /// within [hearsay.ui.model.pulse.PulseRate#FADE_NANOS], so that it needs no frame of its own.
  private static final long READING_NANOS = 2_100_000_000L;

  private static final long FADING_NANOS = 300_000_000;

  private List<Token> ended = List.of();
  private @Nullable LandingMarks marks;
  private List<Box> avoided = List.of();
  private long wallNanos = Long.MAX_VALUE;

  void update(ClusterSnapshot now, Landings landings, FlightTable.View view) {
    ended = view.ended(now, landings);
  }

  /// Whether the delivery or loss at a journal position leaves a mark.
  boolean marks(long position) {
    return ended.stream()
        .anyMatch(it -> Objects.requireNonNull(it.landing().end()).position() == position);
  }

  LandingMarks marks(LandingStage stage, List<Box> taken) {
    if (marks == null || !taken.equals(avoided)) {
      marks = new LandingMarks(stage, ended, taken);
      avoided = List.copyOf(taken);
    }
    return marks;
  }

  void forgetMarks() {
    marks = null;
  }

  /// @param wallNanos the time shown, or [Long#MAX_VALUE] to show everything at rest
  void setTime(long wallNanos) {
    this.wallNanos = wallNanos;
  }

  /// Returns the time of a token's [Motion].
  private double time(Token token) {
    return 1 + Math.max(0, (double) age(token, wallNanos) / Motion.AFTERMATH_NANOS);
  }

  private static long age(Token token, long wallNanos) {
    return wallNanos - Objects.requireNonNull(token.landing().end()).wallMillis() * 1_000_000;
  }

  /// Returns the opacity of a token's comparison while the clock runs, from 0 to 1.
  static double opacity(Token token, long wallNanos) {
    return Math.clamp(1 - (double) (age(token, wallNanos) - READING_NANOS) / FADING_NANOS, 0, 1);
  }

  private Stream<Token> moving() {
    return ended.stream()
        .filter(it -> time(it) < Motion.END && it.landing().outcome() != Outcome.LOST);
  }

  boolean isMoving() {
    return moving().findAny().isPresent();
  }

  void paintAftermath(Surface surface, GraphPainter painter) {
    moving()
        .forEach(token -> painter.motion(token).ifPresent(it -> it.paint(surface, time(token))));
  }

  /// Returns how far the totals of the cards that have just changed have rolled, from 0 to 1.
  Map<String, Double> rolls() {
    var rolls = new HashMap<String, Double>();
    moving()
        .filter(it -> time(it) < 1 + ROLL)
        .filter(it -> it.landing().delivery().filter(LandingLayer::changesValue).isPresent())
        .forEach(it -> rolls.put(it.landing().link().to(), (time(it) - 1) / ROLL));
    return rolls;
  }

  private static boolean changesValue(FrameDelivered delivery) {
    return !Description.value(delivery.before(), String::valueOf)
        .equals(Description.value(delivery.after(), String::valueOf));
  }

  /// Paints the messages that have waited, on their way into their receivers.
  static void paintLeaving(
      Surface surface,
      LandingStage stage,
      WaitingLayer waiting,
      ClusterSnapshot now,
      FlightTable.View view) {
    double time =
        Math.min(Motion.OVERDUE, Motion.WAITED + (1 - Motion.WAITED) * waiting.progress());
    waiting
        .leaving()
        .forEach((flight, place) ->
            view.leaving(flight, now)
                .flatMap(it -> stage.motion(it, place))
                .ifPresent(it -> it.paint(surface, time)));
  }
}
