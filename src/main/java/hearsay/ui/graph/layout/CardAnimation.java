package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The animation of cards to new positions after a change of nodes, topology or sides. New cards
/// move outward from the graph's centre, and the gaps between islands open and close with the
/// cards. A window resize is not animated.
final class CardAnimation {
  static final long DURATION_NANOS = 500_000_000;

  /// The maximum number of cards to animate. With more cards, redrawing the links is too expensive.
  static final int MAX_ANIMATED = 300;

  /// Where a new card appears, as a fraction of the way from the graph's centre to its target.
  private static final double START = 0.4;

  private @Nullable CardPlan from;
  private @Nullable CardPlan shown;
  private Object key = "";
  private Point origin = new Point(0, 0);
  private long sinceNanos;
  private double fraction = 1;

  /// Tells where the area of the plans begins in the window. If it moves, the next animation still
  /// starts where the cards were seen.
  void moveOrigin(Point next) {
    if (shown != null && !next.equals(origin)) {
      var before = new Box(origin.x() - next.x(), origin.y() - next.y(), 0, 0);
      shown = SemanticZoom.transform(shown, shown.metrics(), 1, before).with(shown.bends());
    }
    origin = next;
  }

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
        .forEach((name, box) -> {
          var left = start.boxes().get(name);
          var first = left == null ? middle.toward(box.center(), START) : left.center();
          boxes.put(
              name, Box.around(first.toward(box.center(), fraction), box.width(), box.height()));
        });
    var islands =
        end.islands().isEmpty()
            ? between(List.of(), start.islands(), 1 - fraction)
            : between(start.islands(), end.islands(), fraction);
    return new CardPlan(end.metrics(), boxes, end.collapsed(), end.collapsedMetrics(), islands)
        .with(start.bends().toward(end.bends(), fraction));
  }

  /// A new island starts invisible, and without a gap to its neighbours.
  private static List<Island> between(List<Island> start, List<Island> end, double fraction) {
    var islands = new ArrayList<Island>();
    for (var island : end) {
      var first =
          start.stream()
              .filter(it -> isSame(it, island))
              .findAny()
              .orElseGet(() -> island.in(withoutGaps(island, end), 0));
      var opacity = first.opacity() + fraction * (island.opacity() - first.opacity());
      islands.add(island.in(between(first.frame(), island.frame(), fraction), opacity));
    }
    return islands;
  }

  /// An island gets another letter when one before it divides.
  private static boolean isSame(Island one, Island other) {
    return one.cards().equals(other.cards())
        || (one.side() == other.side() && !Collections.disjoint(one.cards(), other.cards()));
  }

  private static Box between(Box start, Box end, double fraction) {
    return Box.around(
        start.center().toward(end.center(), fraction),
        start.width() + fraction * (end.width() - start.width()),
        start.height() + fraction * (end.height() - start.height()));
  }

  /// Returns an island's frame, extended to the middle of the gaps beside it.
  private static Box withoutGaps(Island island, List<Island> all) {
    var frame = island.frame();
    int place = all.indexOf(island);
    var before = place == 0 ? frame.center() : all.get(place - 1).gapTo(island).center();
    var after =
        place + 1 == all.size() ? frame.center() : island.gapTo(all.get(place + 1)).center();
    var x = Math.min(frame.x(), before.x());
    var y = Math.min(frame.y(), before.y());
    return new Box(
        x, y, Math.max(frame.right(), after.x()) - x, Math.max(frame.bottom(), after.y()) - y);
  }
}
