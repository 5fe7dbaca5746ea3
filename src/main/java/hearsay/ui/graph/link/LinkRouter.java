package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Detour;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.Bends;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Bends the links of a plan around the cards that they would pass behind. The result depends only
/// on the plan, its area and which cards are linked, so cutting or healing moves no link.
public final class LinkRouter {
  /// More bent links than this would be a tangle, in which none could be followed.
  public static final int MAX_BENT = 18;

  /// The length of the start of a gap that its mark and count take, in the em of the islands.
  private static final double GAP_MARK_EMS = 3.6;

  private record Input(CardPlan plan, Set<Link> pairs, Box area) {}

  private @Nullable Input last;
  private CardPlan routed = CardPlan.EMPTY;

  /// Returns the plan with its bends. The last result is reused while nothing changes.
  public CardPlan route(CardPlan plan, ClusterSnapshot snapshot, Box area) {
    if (plan.boxes().size() > Detour.MAX_CARDS) {
      return plan;
    }
    var input = new Input(plan, LinkFrames.pairs(snapshot, plan), area);
    if (!input.equals(last)) {
      last = input;
      routed = plan.with(bends(plan, input.pairs(), area));
    }
    return routed;
  }

  private static Bends bends(CardPlan plan, Set<Link> pairs, Box area) {
    if (plan.metrics().isOpened() && Arcs.isRow(plan)) {
      return Arcs.of(plan, byLength(plan, pairs), area);
    }
    var detour = new Detour(plan.boxes().values(), area.grown(-3), reserved(plan));
    var blocked = new ArrayList<Link>();
    // Short links take the inner lanes, so that long ones need not cross them.
    for (var pair : byLength(plan, pairs)) {
      if (detour.isBlocked(plan.box(pair.from()), plan.box(pair.to()))) {
        blocked.add(pair);
      } else {
        detour.add(plan.box(pair.from()), plan.box(pair.to()));
      }
    }
    if (blocked.size() > MAX_BENT) {
      blocked.removeIf(pair -> !isWithinIsland(pair, plan));
    }
    var shapes = new HashMap<Link, Route>();
    for (var pair : blocked.size() > MAX_BENT ? List.<Link>of() : blocked) {
      var from = plan.box(pair.from());
      var to = plan.box(pair.to());
      var route = detour.add(from, to);
      if (!route.isStraight()) {
        shapes.put(pair, Bends.shape(from, route, to));
      }
    }
    return new Bends(shapes);
  }

  private static List<Link> byLength(CardPlan plan, Set<Link> pairs) {
    return pairs.stream()
        .filter(pair -> plan.find(pair.from()) != null && plan.find(pair.to()) != null)
        .sorted(
            Comparator.comparingDouble((Link pair) ->
                    plan.box(pair.from()).center().distance(plan.box(pair.to()).center()))
                .thenComparing(Link::from)
                .thenComparing(Link::to))
        .toList();
  }

  private static boolean isWithinIsland(Link pair, CardPlan plan) {
    return plan.islands().stream()
        .anyMatch(it -> it.cards().contains(pair.from()) && it.cards().contains(pair.to()));
  }

  /// The badges of the cards, the headings of the islands and the marks in their gaps.
  private static List<Box> reserved(CardPlan plan) {
    var boxes = new ArrayList<>(plan.badges());
    Island before = null;
    for (var island : plan.islands()) {
      var frame = island.frame();
      boxes.add(island.heading());
      if (before != null) {
        var size = GAP_MARK_EMS * island.em();
        boxes.add(
            new Box(
                Math.min(frame.x(), before.frame().right()),
                Math.min(frame.y(), before.frame().bottom()),
                size,
                size));
      }
      before = island;
    }
    return boxes;
  }
}
