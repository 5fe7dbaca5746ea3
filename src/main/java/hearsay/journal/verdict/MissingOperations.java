package hearsay.journal.verdict;

import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A search for the operations that each running node is missing.
final class MissingOperations {
  /// The maximum number of results for which timestamps are looked up. A limit is needed because an
  /// external node can inflate the number of results by inventing replica IDs.
  private static final int MAX_DETAILED = 50;

  private final ClusterSnapshot snapshot;
  private final Holdings holdings;

  /// The operations that each node has, independent of the data type.
  interface Holdings {
    /// Returns a grouping key. Nodes with equal keys are missing the same operations.
    Object held(NodeSnapshot node);

    /// Whether the node is missing any operation. This method is faster than [#missing].
    boolean isMissingAny(NodeSnapshot node);

    /// Returns the node's missing operations, keyed by the node that acknowledged them.
    Map<String, Tally> missing(NodeSnapshot node);

    /// Returns the cart updates from `origin` that the node is missing.
    default List<Update> updates(NodeSnapshot node, String origin) {
      return List.of();
    }

    /// Returns the cluster time at which the first missing operation was acknowledged, if known.
    @Nullable Long since(NodeSnapshot node, String origin);

    /// Returns a predicate that tests whether another node has any operation from `origin` that
    /// `node` is missing.
    Predicate<NodeSnapshot> holders(NodeSnapshot node, String origin);
  }

  /// A classification of missing operations by whether gossip can still deliver them.
  enum Scope {
    /// Operations that some running node has.
    HELD,
    /// Acknowledged operations that no running node has.
    UNHELD
  }

  private MissingOperations(ClusterSnapshot snapshot, Scope scope) {
    this.snapshot = snapshot;
    this.holdings =
        snapshot.rule().type().hasHistory()
            ? new PnHoldings(snapshot, scope)
            : new VersionedHoldings(snapshot, scope);
  }

  /// Lists the operations missing from only some running nodes, followed by those missing from all
  /// running nodes. The search stops once the number of results exceeds `limit`.
  static List<Explanation.Missing> of(ClusterSnapshot snapshot, int limit) {
    var results = new ArrayList<Explanation.Missing>();
    for (var scope : Scope.values()) {
      if (results.size() <= limit) {
        new MissingOperations(snapshot, scope).addTo(results, limit);
      }
    }
    return results;
  }

  static int countBehind(ClusterSnapshot snapshot) {
    var running = snapshot.running();
    var lacking =
        (int)
            running.stream()
                .filter(new MissingOperations(snapshot, Scope.HELD).holdings::isMissingAny)
                .count();
    return lacking < running.size()
            && new MissingOperations(snapshot, Scope.UNHELD)
                .holdings.isMissingAny(running.getFirst())
        ? running.size()
        : lacking;
  }

  /// Groups the nodes by equal state, and adds each group's missing operations to `results`.
  /// Grouping by operation count would be wrong: nodes with equal counts can have different
  /// operations.
  private void addTo(List<Explanation.Missing> results, int limit) {
    var alike = new LinkedHashMap<Object, List<NodeSnapshot>>();
    for (var node : snapshot.running()) {
      alike.computeIfAbsent(holdings.held(node), _ -> new ArrayList<>()).add(node);
    }
    for (var each = alike.values().iterator(); each.hasNext() && results.size() <= limit; ) {
      var nodes = each.next();
      holdings
          .missing(nodes.getFirst())
          .forEach(
              (origin, tally) ->
                  results.add(
                      results.size() < MAX_DETAILED
                          ? withTimestamps(nodes, origin, tally)
                          : new Explanation.Missing(
                              names(nodes),
                              origin,
                              tally,
                              holdings.updates(nodes.getFirst(), origin),
                              null,
                              null)));
    }
  }

  private Explanation.Missing withTimestamps(List<NodeSnapshot> nodes, String origin, Tally tally) {
    return new Explanation.Missing(
        names(nodes),
        origin,
        tally,
        holdings.updates(nodes.getFirst(), origin),
        holdings.since(nodes.getFirst(), origin),
        lastReceived(nodes, origin));
  }

  private static List<String> names(List<NodeSnapshot> nodes) {
    return nodes.stream().map(NodeSnapshot::name).toList();
  }

  private @Nullable Long lastReceived(List<NodeSnapshot> nodes, String origin) {
    // These nodes are missing the same operations, so the first represents them all.
    var first = nodes.getFirst();
    var holders =
        snapshot.nodes().values().stream()
            .filter(holdings.holders(first, origin))
            .map(NodeSnapshot::name)
            .toList();
    @Nullable Long last = null;
    for (var node : nodes) {
      for (var holder : holders) {
        var link = snapshot.links().get(new Link(holder, node.name()));
        if (link != null && link.traffic().framesDelivered() > 0) {
          long receivedNanos = link.traffic().lastDeliveredAtNanos();
          last = last == null ? (Long) receivedNanos : (Long) Math.max(last, receivedNanos);
        }
      }
    }
    return last;
  }
}
