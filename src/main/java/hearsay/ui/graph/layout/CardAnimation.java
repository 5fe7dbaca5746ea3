package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/// The animation of cards to new positions after a change of nodes, topology or sides. New cards
/// move outward from the graph's centre. A window resize is not animated.
final class CardAnimation {
  static final long DURATION_NANOS = 500_000_000;

  /// The maximum number of cards to animate. With more cards, redrawing the links is too expensive.
  static final int MAX_ANIMATED = 300;

  /// Where a new card appears, as a fraction of the way from the graph's centre to its target.
  private static final double START = 0.4;

  private @Nullable CardPlan from;
  private @Nullable CardPlan shown;
  private Object key = "";
  private long sinceNanos;
  private double fraction = 1;

  /// The interpolated positions at real time `nanos`. An animation starts whenever `nextKey`
  /// changes.
  CardPlan toward(CardPlan wanted, Object nextKey, boolean isImmediate, long nanos) {
    if (!nextKey.equals(key) && shown != null && !shown.boxes().isEmpty()) {
      from = shown;
      sinceNanos = nanos;
    }
    key = nextKey;
    fraction = (double) (nanos - sinceNanos) / DURATION_NANOS;
    var start = from;
    if (start == null || isImmediate || fraction >= 1 || wanted.boxes().size() > MAX_ANIMATED) {
      from = null;
      shown = wanted;
    } else {
      // A slow start, because the first frames after a step take longest to draw.
      var time = Math.max(0, fraction);
      shown = between(start, wanted, time * time * (3 - 2 * time));
    }
    return shown;
  }

  /// The progress of the animation, from 0 to 1. Returns 1 if no animation is running.
  double progress() {
    return isRunning() ? Math.max(0, fraction) : 1;
  }

  boolean isRunning() {
    return from != null;
  }

  private static CardPlan between(CardPlan start, CardPlan end, double fraction) {
    var all = end.boxes().values();
    var middle =
        new Point(
            all.stream().mapToDouble(box -> box.center().x()).average().orElse(0),
            all.stream().mapToDouble(box -> box.center().y()).average().orElse(0));
    var boxes = new LinkedHashMap<String, Box>();
    end.boxes()
        .forEach(
            (name, box) -> {
              var left = start.boxes().get(name);
              var first = left == null ? middle.toward(box.center(), START) : left.center();
              boxes.put(
                  name,
                  Box.around(first.toward(box.center(), fraction), box.width(), box.height()));
            });
    return new CardPlan(
        end.metrics(), boxes, end.collapsed(), end.collapsedMetrics(), end.islands());
  }
}
