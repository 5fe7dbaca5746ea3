package hearsay.journal.verdict;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Reachability;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A search for the fewest links to heal so that every partition side can receive all updates.
/// Partition sides are identified by their index in `reachableFrom`.
///
/// @param reachableFrom for each partition side, the sides that can reach it, including itself
/// @param bridges one cut link for each pair of partition sides that cut links separate
/// @param isComplete tests whether a set of partition sides together has all updates
record HealPlan(
    List<BitSet> reachableFrom, List<Reachability.Bridge> bridges, Predicate<BitSet> isComplete) {
  /// The maximum number of candidate links for an exhaustive search. Ten links have 1,024 subsets.
  private static final int MAX_EXHAUSTIVE_PAIRS = 10;

  /// The maximum number of partition sides for which redundant links are removed from the plan.
  /// With more sides than this, each side tends to have unique updates, so few links are redundant.
  private static final int MAX_PRUNED_GROUPS = 16;

  /// Whether at least one partition side cannot receive all updates over the open links.
  boolean isNeeded() {
    return !suffices(List.of());
  }

  /// Returns the links to heal. If crashed nodes prevent full reconnection, the returned links
  /// connect as many partition sides as possible.
  List<Link> links() {
    var plan = bridges.size() <= MAX_EXHAUSTIVE_PAIRS ? smallest() : pruned(forest());
    return plan.stream().map(Reachability.Bridge::link).sorted(NodeNames.LINK_ORDER).toList();
  }

  private List<Reachability.Bridge> smallest() {
    return IntStream.range(0, 1 << bridges.size())
        .boxed()
        .sorted(Comparator.comparingInt(Integer::bitCount))
        .map(this::chosen)
        .filter(this::suffices)
        .findFirst()
        .orElseGet(this::forest);
  }

  private List<Reachability.Bridge> chosen(int mask) {
    return IntStream.range(0, bridges.size())
        .filter(i -> (mask & (1 << i)) != 0)
        .mapToObj(bridges::get)
        .toList();
  }

  /// Returns a spanning forest of the partition sides (Kruskal 1956, with equal weights).
  private List<Reachability.Bridge> forest() {
    var root = IntStream.range(0, reachableFrom.size()).toArray();
    var forest = new ArrayList<Reachability.Bridge>();
    for (var bridge : bridges) {
      int one = find(root, bridge.one());
      int other = find(root, bridge.other());
      if (one != other) {
        root[one] = other;
        forest.add(bridge);
      }
    }
    return forest;
  }

  private static int find(int[] root, int group) {
    int found = group;
    while (root[found] != found) {
      root[found] = root[root[found]];
      found = root[found];
    }
    return found;
  }

  private List<Reachability.Bridge> pruned(List<Reachability.Bridge> forest) {
    if (reachableFrom.size() > MAX_PRUNED_GROUPS || !suffices(forest)) {
      return forest;
    }
    var plan = new ArrayList<>(forest);
    for (var bridge : forest) {
      var without = new ArrayList<>(plan);
      without.remove(bridge);
      if (suffices(without)) {
        plan = without;
      }
    }
    return plan;
  }

  private boolean suffices(List<Reachability.Bridge> healed) {
    var reach = reachableFrom.stream().map(bits -> (BitSet) bits.clone()).toArray(BitSet[]::new);
    for (var bridge : healed) {
      reach[bridge.one()].set(bridge.other());
      reach[bridge.other()].set(bridge.one());
    }
    if (!healed.isEmpty()) {
      closeTransitively(reach);
    }
    return Arrays.stream(reach).allMatch(isComplete);
  }

  /// Computes the transitive closure in place (Warshall 1962).
  private static void closeTransitively(BitSet[] reach) {
    for (int via = 0; via < reach.length; via++) {
      for (var bits : reach) {
        if (bits.get(via)) {
          bits.or(reach[via]);
        }
      }
    }
  }
}
