package hearsay.ui.graph.link;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.BroadcastPaths;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.model.Island;
import hearsay.ui.graph.model.LinkWeight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// A factory that builds a [LinkFrame] from a snapshot.
public final class LinkFrames {
  private static final Comparator<LinkLine> BY_NAMES =
      Comparator.comparing((LinkLine line) -> line.pair().from())
          .thenComparing(line -> line.pair().to());

  /// The most links for each node that form a shape, as those of a grid do.
  private static final int MAX_SHAPE_LINKS = 2;

  /// The most links that a large cluster draws behind the calls of a round.
  private static final int MAX_BACKDROP = 600;

  private LinkFrames() {}

  /// The UI state that affects how links are drawn.
  ///
  /// @param selected the node whose links are emphasised; empty for none
  /// @param isPreview whether the broadcast tree previews an update that has not been made yet
  /// @param newsPath the links on which the selected node heard its latest news
  public record Emphasis(
      String selected,
      BroadcastPaths paths,
      boolean isPreview,
      boolean hidesFaults,
      List<Link> newsPath) {
    boolean selects(Link pair) {
      return pair.from().equals(selected) || pair.to().equals(selected);
    }

    public static final Emphasis NONE =
        new Emphasis("", BroadcastPaths.NONE, false, false, List.of());
  }

  /// The pairs of cards that are linked in at least one direction.
  public static Set<Link> pairs(ClusterSnapshot snapshot, CardPlan plan) {
    var pairs = HashSet.<Link>newHashSet(snapshot.links().size() / 2);
    snapshot.links().values().forEach(link -> pairs.add(pair(link, plan)));
    return pairs;
  }

  /// Returns the bounds of the marks on the cut links.
  public static Set<Box> cutMarks(ClusterSnapshot snapshot, CardPlan plan) {
    return snapshot.links().values().stream().anyMatch(it -> it.faults().isSevered())
        ? Set.copyOf(of(snapshot, pairs(snapshot, plan), plan, Emphasis.NONE).marks().values())
        : Set.of();
  }

  private static Link pair(LinkSnapshot link, CardPlan plan) {
    return plan.collapsed().drawn(link.link()).undirected();
  }

  /// Builds the drawable links. The caller should cache the result of [#pairs], which is expensive
  /// to compute and rarely changes.
  public static LinkFrame of(
      ClusterSnapshot snapshot, Set<Link> pairs, CardPlan plan, Emphasis emphasis) {
    var isThinned = pairs.size() > LinkFrame.MAX_STRONG;
    var crossing = crossing(snapshot, pairs, plan);
    var gap =
        crossing.stream()
            .filter(pair -> isSevered(snapshot, pair) || isSevered(snapshot, pair.reversed()))
            .collect(Collectors.toSet());
    var every = isThinned ? Math.ceilDiv(crossing.size(), LinkFrame.MAX_IN_GAP) : 1;
    var sample = crossing.stream().filter(it -> isSampled(it, every)).collect(Collectors.toSet());
    var drawn = isThinned ? worthDrawing(snapshot, plan, emphasis) : new HashSet<>(pairs);
    drawn.removeIf(pair -> gap.contains(pair) && !emphasis.paths().isTreeEdge(pair));
    drawn.addAll(sample);
    var isClean = !gap.isEmpty() && gap.size() == crossing.size();
    var bridges = isClean ? Set.<Link>of() : Bridges.of(snapshot, pairs, plan);
    drawn.addAll(bridges);
    var lines = new ArrayList<LinkLine>();
    for (var pair : drawn) {
      var route = plan.route(pair);
      if (route != null) {
        var line = line(snapshot, plan.collapsed(), pair, route, emphasis, isThinned);
        var isHidden = !plan.islands().isEmpty() && LinkFrame.isFaintCut(line, gap);
        if (isHidden && !emphasis.paths().isTreeEdge(pair)) {
          line = line.with(LinkWeight.HIDDEN);
        } else if (bridges.contains(pair) && line.weight() != LinkWeight.NEXT) {
          line = line.with(LinkWeight.BRIDGE);
        }
        lines.add(line);
      }
    }
    lines.sort(BY_NAMES);
    var marks = CutMarks.of(lines, gap, plan, isThinned);
    return new LinkFrame(lines, isThinned ? pairs : Set.of(), gap, marks);
  }

  /// Returns the links between sides that are told apart by islands, or are too many for that.
  private static Set<Link> crossing(ClusterSnapshot snapshot, Set<Link> pairs, CardPlan plan) {
    var sideOf = new HashMap<String, Integer>();
    plan.islands().forEach(it -> it.cards().forEach(card -> sideOf.put(card, it.side())));
    if (snapshot.groups().size() > Island.MAX_SIDES) {
      snapshot.groups().forEach(it -> it.members().forEach(node -> sideOf.put(node, it.index())));
    }
    return sideOf.isEmpty()
        ? Set.of()
        : pairs.stream()
            .filter(pair -> !Objects.equals(sideOf.get(pair.from()), sideOf.get(pair.to())))
            .collect(Collectors.toSet());
  }

  static boolean isSevered(ClusterSnapshot snapshot, Link link) {
    return faults(snapshot, link).isSevered();
  }

  /// Picks about one in `every` links, and the same ones in every frame.
  private static boolean isSampled(Link pair, int every) {
    return new SplittableRandom(31L * 65_537 * pair.from().hashCode() + pair.to().hashCode())
            .nextInt(every)
        == 0;
  }

  /// Returns the links of a large cluster that are cut or emphasised.
  private static Set<Link> worthDrawing(
      ClusterSnapshot snapshot, CardPlan plan, Emphasis emphasis) {
    // A mesh's links say nothing, and would drown the calls of a round.
    var isMesh = snapshot.topology().equalsIgnoreCase("mesh");
    var isInRounds = snapshot.rounds().isOn();
    var areAllDrawn =
        !isMesh && (isInRounds ? snapshot.links().size() <= 2 * MAX_BACKDROP : isShape(snapshot));
    var drawn = new HashSet<Link>();
    for (var link : snapshot.links().values()) {
      var isInUse = !isInRounds && link.openSockets() > 0;
      if (areAllDrawn
          || link.faults().isSevered()
          || (isInUse && emphasis.paths().isTreeEdge(link.link()))
          || ((isInUse || !isMesh) && emphasis.selects(link.link()))) {
        drawn.add(pair(link, plan));
      }
    }
    emphasis.newsPath().stream()
        .filter(snapshot.links()::containsKey)
        .forEach(link -> drawn.add(plan.collapsed().drawn(link).undirected()));
    return drawn;
  }

  private static boolean isShape(ClusterSnapshot snapshot) {
    return snapshot.links().size() <= 2 * MAX_SHAPE_LINKS * snapshot.nodes().size();
  }

  private static LinkLine line(
      ClusterSnapshot snapshot,
      CollapsedNodes collapsed,
      Link pair,
      Route route,
      Emphasis emphasis,
      boolean isThinned) {
    var forward = state(snapshot, collapsed, pair);
    var backward = state(snapshot, collapsed, pair.reversed());
    var isCut = forward == LinkState.SEVERED || backward == LinkState.SEVERED;
    var weight =
        (isCut && !emphasis.paths().isTreeEdge(pair)) || !isThinned
            ? weight(pair, emphasis, isCut)
            : thinned(pair, emphasis);
    return new LinkLine(
        pair,
        route,
        forward,
        backward,
        snapshot.rounds().isOn() ? inRounds(snapshot) : weight,
        emphasis.hidesFaults()
            ? LinkDegradation.NONE
            : LinkDegradation.of(
                snapshot, faults(snapshot, pair), faults(snapshot, pair.reversed())),
        isEncrypted(snapshot, pair));
  }

  /// Draws the links of a ring, a line or a star as broad bands, so that the topology is visible.
  private static LinkWeight inRounds(ClusterSnapshot snapshot) {
    boolean isSparse = snapshot.links().size() <= 2 * snapshot.nodes().size();
    return isSparse && !snapshot.topology().equalsIgnoreCase("mesh")
        ? LinkWeight.BAND
        : LinkWeight.BACKDROP;
  }

  private static boolean isEncrypted(ClusterSnapshot snapshot, Link pair) {
    var isAny = false;
    for (var direction : List.of(pair, pair.reversed())) {
      var link = snapshot.links().get(direction);
      if (link != null && link.openSockets() > 0) {
        if (!link.isEncrypted()) {
          return false;
        }
        isAny = true;
      }
    }
    return isAny;
  }

  private static LinkWeight thinned(Link pair, Emphasis emphasis) {
    if (!emphasis.paths().isTreeEdge(pair)) {
      return emphasis.selects(pair) ? LinkWeight.SELECTED : LinkWeight.FAINT;
    }
    var weight = emphasis.paths().weight(pair, emphasis.isPreview());
    return weight == LinkWeight.NEXT ? weight : LinkWeight.TREE;
  }

  private static LinkWeight weight(Link pair, Emphasis emphasis, boolean isCut) {
    var weight = emphasis.paths().weight(pair, emphasis.isPreview());
    var isOnTree = weight == LinkWeight.EAGER && emphasis.paths().isTree() && !isCut;
    var isSelected = weight != LinkWeight.NEXT && !isCut && emphasis.selects(pair);
    return isOnTree ? LinkWeight.TREE : isSelected ? LinkWeight.SELECTED : weight;
  }

  static LinkFaults faults(ClusterSnapshot snapshot, Link link) {
    return snapshot.link(link).map(LinkSnapshot::faults).orElse(LinkFaults.NONE);
  }

  private static LinkState state(ClusterSnapshot snapshot, CollapsedNodes collapsed, Link link) {
    var isCollapsed =
        link.from().equals(CollapsedNodes.NAME) || link.to().equals(CollapsedNodes.NAME);
    if (isCollapsed ? collapsed.isSevered(snapshot, link) : faults(snapshot, link).isSevered()) {
      return LinkState.SEVERED;
    }
    return isDown(snapshot, link.from()) || isDown(snapshot, link.to())
        ? LinkState.DOWN
        : LinkState.OPEN;
  }

  private static boolean isDown(ClusterSnapshot snapshot, String node) {
    return !node.equals(CollapsedNodes.NAME)
        && snapshot.node(node).map(at -> at.isDown() || snapshot.isGone(at)).orElse(true);
  }
}
