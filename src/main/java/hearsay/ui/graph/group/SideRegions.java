package hearsay.ui.graph.group;

import hearsay.journal.snapshot.Group;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.ConvexHull;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The regions of the sides of a partition. A region is the convex hull of its side's cards. If
/// that would touch another card or region, it is a union of smaller hulls that bends around them.
final class SideRegions {
  /// The number of sides above which single-node sides get no region.
  private static final int MAX_GROUPS_WITH_SINGLES = 4;

  /// With more cards, a side has either its whole convex hull or no region.
  private static final int MAX_CARDS_FOR_BENDS = 20;

  private SideRegions() {}

  /// Returns the convex parts of each region, in the order of `groups`.
  static Map<Group, List<ConvexHull>> of(List<Group> groups, CardPlan plan) {
    var regions = new LinkedHashMap<Group, List<ConvexHull>>();
    groups.stream()
        .filter(group -> group.members().size() > 1 || groups.size() <= MAX_GROUPS_WITH_SINGLES)
        .filter(group -> !cards(plan, group, true).isEmpty())
        .forEach(group -> regions.put(group, List.of()));
    var margin = margin(plan);
    var taken = new ArrayList<ConvexHull>();
    // Small sides come first, so that large ones bend around them.
    var bySize = new ArrayList<>(regions.keySet());
    bySize.sort(Comparator.comparingInt(group -> group.members().size()));
    for (var group : bySize) {
      var parts =
          plan.boxes().size() > MAX_CARDS_FOR_BENDS
              ? whole(group, groups, plan, margin)
              : bent(group, plan, margin, taken);
      regions.put(group, parts);
      taken.addAll(parts);
    }
    return regions;
  }

  /// The margin around cards in pixels, at which the regions of neighbours do not meet.
  private static double margin(CardPlan plan) {
    var cards = List.copyOf(plan.boxes().values());
    var margin = Math.clamp(0.6 * plan.metrics().em(), 8, 16);
    while (cards.size() <= MAX_CARDS_FOR_BENDS
        && margin > 2
        && !Clearance.areApart(cards, 2 * margin + 2)) {
      margin--;
    }
    return margin;
  }

  /// The side's hull, unless it encloses a node of another side. Crashed nodes are on no side.
  private static List<ConvexHull> whole(
      Group group, List<Group> groups, CardPlan plan, double margin) {
    var hull = ConvexHull.around(cards(plan, group, true), margin);
    var enclosesOther =
        groups.stream()
            .filter(other -> other.index() != group.index())
            .flatMap(other -> cards(plan, other, true).stream())
            .anyMatch(card -> hull.contains(card.center()));
    return enclosesOther ? List.of() : List.of(hull);
  }

  private static List<ConvexHull> bent(
      Group group, CardPlan plan, double margin, List<ConvexHull> taken) {
    var obstacles = new ArrayList<>(taken);
    cards(plan, group, false)
        .forEach(card -> obstacles.add(ConvexHull.around(List.of(card), margin)));
    Predicate<List<Box>> isClear =
        cards -> obstacles.stream().noneMatch(ConvexHull.around(cards, margin)::touches);
    var own = cards(plan, group, true);
    var parts = isClear.test(own) ? List.of(own) : parts(own, isClear);
    return parts.stream().map(part -> ConvexHull.around(part, margin)).toList();
  }

  /// Covers the cards with overlapping subsets that are clear. As in Kruskal's algorithm, the
  /// nearest cards that are not yet connected start a subset, which then takes in all that it can.
  private static List<List<Box>> parts(List<Box> cards, Predicate<List<Box>> isClear) {
    var pairs = new ArrayList<List<Box>>();
    for (var i = 0; i < cards.size(); i++) {
      for (var other : cards.subList(0, i)) {
        pairs.add(List.of(other, cards.get(i)));
      }
    }
    pairs.sort(Comparator.comparingDouble(Clearance::shortestLink));
    var parts = new ArrayList<List<Box>>();
    var connected = new HashMap<Box, Set<Box>>();
    for (var pair : pairs) {
      if (!connected.getOrDefault(pair.getFirst(), Set.of()).contains(pair.getLast())
          && isClear.test(pair)) {
        var part = grown(pair, cards, isClear);
        var joined = new HashSet<>(part);
        part.forEach(card -> joined.addAll(connected.getOrDefault(card, Set.of())));
        joined.forEach(card -> connected.put(card, joined));
        parts.add(part);
      }
    }
    cards.stream()
        .filter(card -> !connected.containsKey(card))
        .forEach(card -> parts.add(List.of(card)));
    return parts;
  }

  private static List<Box> grown(List<Box> pair, List<Box> cards, Predicate<List<Box>> isClear) {
    var part = new ArrayList<>(pair);
    for (var card : cards) {
      part.add(card);
      if (pair.contains(card) || !isClear.test(part)) {
        part.removeLast();
      }
    }
    return part;
  }

  /// The cards of a side's members, or all the other cards.
  static List<Box> cards(CardPlan plan, Group group, boolean isMember) {
    return plan.boxes().entrySet().stream()
        .filter(placed -> group.members().contains(placed.getKey()) == isMember)
        .map(Map.Entry::getValue)
        .toList();
  }
}
