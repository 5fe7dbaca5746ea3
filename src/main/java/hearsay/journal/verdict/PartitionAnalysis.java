package hearsay.journal.verdict;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.SideNames;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;

/// An analysis of a network partition: the updates each side is missing and the links to heal.
final class PartitionAnalysis {
  private static final Texts TEXTS = Texts.of(PartitionAnalysis.class);

  /// The maximum number of partition sides for which missing updates are listed.
  private static final int MAX_COMPARED_GROUPS = 6;

  /// A function that counts the operations that one partition side lacks and other sides have.
  /// Sides are identified by index.
  interface Comparison {
    long countMissing(int group, BitSet others);
  }

  private final ClusterSnapshot snapshot;
  private final List<Group> groups;
  private final List<BitSet> reachableFrom;
  private final HealPlan plan;

  PartitionAnalysis(ClusterSnapshot snapshot, Predicate<BitSet> isComplete) {
    this.snapshot = snapshot;
    groups = snapshot.groups();
    var places = new HashMap<Integer, Integer>();
    var placeOf = new HashMap<String, Integer>();
    for (int place = 0; place < groups.size(); place++) {
      places.put(groups.get(place).index(), place);
      for (var member : groups.get(place).members()) {
        placeOf.put(member, place);
      }
    }
    reachableFrom = new ArrayList<>();
    for (int place = 0; place < groups.size(); place++) {
      var bits = new BitSet();
      bits.set(place);
      groups.get(place).reachableFrom().forEach(index -> bits.set(places.getOrDefault(index, 0)));
      reachableFrom.add(bits);
    }
    plan = new HealPlan(reachableFrom, snapshot.reachability().bridges(placeOf), isComplete);
  }

  boolean isCut() {
    return plan.isNeeded();
  }

  Verdict.Partitioned verdict(Comparison comparison) {
    return new Verdict.Partitioned(plan.links(), describeMissing(comparison));
  }

  private List<String> describeMissing(Comparison comparison) {
    var lines = new ArrayList<String>();
    if (groups.size() > MAX_COMPARED_GROUPS) {
      return lines;
    }
    for (int one = 0; one < groups.size(); one++) {
      var unreachable = (BitSet) reachableFrom.get(one).clone();
      unreachable.flip(0, groups.size());
      long count = comparison.countMissing(one, unreachable);
      if (count > 0) {
        // Use one total, because pairwise counts would repeat shared operations.
        lines.add(
            unreachable.cardinality() > 1
                ? TEXTS.get("group.lacks.all", name(one), count)
                : TEXTS.get("group.lacks", name(one), count, name(unreachable.nextSetBit(0))));
      }
    }
    return lines;
  }

  private String name(int place) {
    var side = groups.get(place);
    return SideNames.given(side, snapshot).orElseGet(side::letter);
  }

  /// Returns the verdict to use if only the given external nodes have the missing operations.
  static Verdict heldByExternal(List<NodeSnapshot> holders, ClusterSnapshot snapshot) {
    var links =
        holders.stream()
            .filter(node -> !snapshot.isGone(node) && !node.isSilent())
            .flatMap(node -> snapshot.external().linksFrom(node).stream())
            .toList();
    var names = holders.stream().map(node -> snapshot.displayName(node.name())).toList();
    return links.stream().anyMatch(LinkSnapshot::isPassable)
        ? Lag.of(snapshot).spreading()
        : new Verdict.Partitioned(
            links.stream().limit(1).map(link -> link.link().undirected()).toList(),
            List.of(TEXTS.get("foreign.keeps", NodeNames.list(names))));
  }
}
