package hearsay.journal.verdict;

import hearsay.crdt.CounterRule;
import hearsay.crdt.Tally;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Works out which running nodes lack whose operations, since when, and when they last heard from
/// those who hold them.
final class Lacks {
  /// Of more than anybody reads it is only said who lacks what: a stranger can make up thousands.
  private static final int MAX_TOLD = 50;

  private final ClusterSnapshot snapshot;
  private final Holdings holdings;

  /// What each node holds, by either rule. "Of" names the node whose operations they are.
  interface Holdings {
    /// What this node holds; nodes for which it is equal lack the same.
    Object held(NodeSnapshot node);

    /// Whether [#missing] would name anything, found faster.
    boolean lacksAny(NodeSnapshot node);

    /// What this node lacks, by the node that acknowledged it.
    Map<String, Tally> missing(NodeSnapshot node);

    /// Cluster time at which the first of these operations was acknowledged; null if not known.
    @Nullable Long since(NodeSnapshot node, String of);

    /// Whether `other` holds some of what this node lacks.
    boolean hasSome(NodeSnapshot other, NodeSnapshot node, String of);
  }

  private Lacks(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    this.holdings =
        snapshot.rule() == CounterRule.PN ? new PnHoldings(snapshot) : new Part0Holdings(snapshot);
  }

  /// Nodes that lack the same stand together, in order of their names.
  ///
  /// @param enough once more lacks than these are found, no further nodes are looked at
  static List<Explanation.Lack> of(ClusterSnapshot snapshot, int enough) {
    return new Lacks(snapshot).list(enough);
  }

  /// How many running nodes lack something.
  static int lacking(ClusterSnapshot snapshot) {
    var holdings = new Lacks(snapshot).holdings;
    return (int) snapshot.running().stream().filter(holdings::lacksAny).count();
  }

  private Map<Map<String, Tally>, List<NodeSnapshot>> together(int enough) {
    var alike = new LinkedHashMap<Object, List<NodeSnapshot>>();
    for (var node : snapshot.running()) {
      alike.computeIfAbsent(holdings.held(node), _ -> new ArrayList<>()).add(node);
    }
    var together = new LinkedHashMap<Map<String, Tally>, List<NodeSnapshot>>();
    var found = 0L;
    for (var each = alike.values().iterator(); each.hasNext() && found <= enough; ) {
      var nodes = each.next();
      var missing = holdings.missing(nodes.getFirst());
      found += together.containsKey(missing) ? 0 : missing.size();
      together.computeIfAbsent(missing, _ -> new ArrayList<>()).addAll(nodes);
    }
    var byName = Comparator.comparing(NodeSnapshot::name, NodeNames.ORDER);
    together.values().forEach(nodes -> nodes.sort(byName));
    return together;
  }

  private List<Explanation.Lack> list(int enough) {
    var together = together(enough);
    var lacks = new ArrayList<Explanation.Lack>();
    together.forEach(
        (missing, nodes) ->
            missing.forEach(
                (of, tally) ->
                    lacks.add(
                        lacks.size() < MAX_TOLD
                            ? lack(nodes, of, tally)
                            : new Explanation.Lack(names(nodes), of, tally, null, null))));
    return lacks;
  }

  private Explanation.Lack lack(List<NodeSnapshot> nodes, String of, Tally tally) {
    return new Explanation.Lack(names(nodes), of, tally, since(nodes, of), lastHeard(nodes, of));
  }

  private static List<String> names(List<NodeSnapshot> nodes) {
    return nodes.stream().map(NodeSnapshot::name).toList();
  }

  private @Nullable Long since(List<NodeSnapshot> nodes, String of) {
    @Nullable Long first = null;
    for (var node : nodes) {
      var since = holdings.since(node, of);
      if (since == null) {
        return null;
      }
      first = first == null ? since : (Long) Math.min(first, since);
    }
    return first;
  }

  private @Nullable Long lastHeard(List<NodeSnapshot> nodes, String of) {
    // Those who stand together lack the same, so what holds for the first holds for all.
    var first = nodes.getFirst();
    var holders =
        snapshot.nodes().values().stream()
            .filter(other -> holdings.hasSome(other, first, of))
            .map(NodeSnapshot::name)
            .toList();
    @Nullable Long last = null;
    for (var node : nodes) {
      for (var holder : holders) {
        var link = snapshot.links().get(new Link(holder, node.name()));
        if (link != null && link.traffic().framesDelivered() > 0) {
          long heard = link.traffic().lastDeliveredAtNanos();
          last = last == null ? (Long) heard : (Long) Math.max(last, heard);
        }
      }
    }
    return last;
  }
}
