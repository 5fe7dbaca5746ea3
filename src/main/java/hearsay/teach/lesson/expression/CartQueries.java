package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.List;
import java.util.Set;

/// The implementations of the [ClusterFunction]s that examine carts. An unknown node has an empty
/// cart and a correct clock.
final class CartQueries {
  private static final CartView NO_CART = new CartView(Set.of(), new Basis.None());

  private CartQueries() {}

  static Value cart(ClusterSnapshot cluster, List<String> node) {
    return new Value.Cart(view(cluster, node.getFirst()).items());
  }

  static Value items(List<String> keywords) {
    return new Value.Cart(Item.setOf(keywords.stream().map(CartQueries::item).toList()));
  }

  static Value has(ClusterSnapshot cluster, List<String> nodeAndItem) {
    return new Value.Bool(
        view(cluster, nodeAndItem.getFirst()).items().contains(item(nodeAndItem.getLast())));
  }

  /// Counts the versions of the cart that a node keeps. A rule without siblings keeps one.
  static Value siblings(ClusterSnapshot cluster, List<String> node) {
    return ClusterQueries.count(
        switch (view(cluster, node.getFirst()).basis()) {
          case Basis.Siblings(var siblings) -> Math.max(1, siblings.size());
          case Basis.None _, Basis.Timestamp _, Basis.Dots _, Basis.Printed _ -> 1;
        });
  }

  /// Counts the second node's updates that the first node has seen.
  static Value seen(ClusterSnapshot cluster, List<String> nodes) {
    return ClusterQueries.count(entry(history(cluster, nodes.getFirst()), nodes.getLast()));
  }

  static Value versionVector(ClusterSnapshot cluster, List<String> node) {
    return byNode(cluster, history(cluster, node.getFirst()));
  }

  /// Converts counts by replica into a vector with one entry for each node.
  static Value byNode(ClusterSnapshot cluster, PnCounter counts) {
    return new Value.Vector(
        ClockQueries.entryNames(cluster).stream().map(author -> entry(counts, author)).toList());
  }

  private static PnCounter history(ClusterSnapshot cluster, String name) {
    return cluster.node(name).map(node -> node.state().history()).orElse(PnCounter.empty());
  }

  private static long entry(PnCounter counts, String author) {
    return PnOperations.byNode(PnOperations.missing(PnCounter.empty(), counts))
        .getOrDefault(author, Tally.ZERO)
        .increments();
  }

  static Value clockSeconds(ClusterSnapshot cluster, List<String> node) {
    return ClusterQueries.count(
        cluster.node(node.getFirst()).map(NodeSnapshot::clockOffsetMillis).orElse(0L) / 1_000);
  }

  private static Item item(String keyword) {
    return Item.parse(keyword).orElseThrow();
  }

  private static CartView view(ClusterSnapshot cluster, String name) {
    return cluster.node(name).map(node -> view(node.state())).orElse(NO_CART);
  }

  private static CartView view(ReplicaState state) {
    return switch (state) {
      case CartState cart -> cart.view();
      case CounterState _ -> NO_CART; // a counter's recording, handed in for a cart lesson
    };
  }
}
