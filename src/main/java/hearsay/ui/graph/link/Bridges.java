package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Finds the few open links across a split of a crowd, which would be as pale as any idle link, or
/// hidden. Once a link is healed the nodes form one side, so the split is told from the cuts alone:
/// the ends of a bridge have few peers in common, and many that only one of them can reach.
final class Bridges {
  /// More bridges than this are no exception worth showing.
  private static final int MAX_BRIDGES = 12;

  /// The fewest peers that only one end of a bridge can reach.
  private static final int MIN_APART = 4;

  private final Map<String, Integer> indices = new HashMap<>();
  private final Map<String, BitSet> open = new HashMap<>();
  private final Map<String, BitSet> cut = new HashMap<>();

  private Bridges() {}

  /// Returns the bridges among the `pairs` of cards; none unless idle links are pale or left out.
  static Set<Link> of(ClusterSnapshot snapshot, Set<Link> pairs, CardPlan plan) {
    if (pairs.size() <= LinkFrame.MAX_PER_CARD * plan.boxes().size()
        || snapshot.links().values().stream().noneMatch(it -> it.faults().isSevered())) {
      return Set.of();
    }
    var peers = new Bridges();
    var whole = new ArrayList<Link>();
    for (var pair : pairs) {
      var isCut =
          LinkFrames.isSevered(snapshot, pair) || LinkFrames.isSevered(snapshot, pair.reversed());
      peers.add(pair, isCut);
      peers.add(pair.reversed(), isCut);
      if (!isCut) {
        whole.add(pair);
      }
    }
    whole.removeIf(pair -> !peers.isBridge(pair.from(), pair.to()));
    return whole.size() <= MAX_BRIDGES ? Set.copyOf(whole) : Set.of();
  }

  private void add(Link link, boolean isCut) {
    int index = indices.computeIfAbsent(link.to(), _ -> indices.size());
    peers(isCut ? cut : open, link.from()).set(index);
  }

  private static BitSet peers(Map<String, BitSet> byNode, String node) {
    return byNode.computeIfAbsent(node, _ -> new BitSet());
  }

  private boolean isBridge(String one, String other) {
    int apart =
        common(peers(open, one), peers(cut, other)) + common(peers(cut, one), peers(open, other));
    return apart >= MIN_APART && apart > 2 * common(peers(open, one), peers(open, other));
  }

  private static int common(BitSet one, BitSet other) {
    var both = (BitSet) one.clone();
    both.and(other);
    return both.cardinality();
  }
}
