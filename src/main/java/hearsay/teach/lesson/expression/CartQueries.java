package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.UpdateCounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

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
    return ClusterQueries.count(version(cluster, nodes.getFirst()).count(nodes.getLast()));
  }

  static Value versionVector(ClusterSnapshot cluster, List<String> node) {
    return new Value.Vector(
        version(cluster, node.getFirst()).vector(ClockQueries.entryNames(cluster)));
  }

  private static UpdateCounts version(ClusterSnapshot cluster, String name) {
    return cluster
        .node(name)
        .flatMap(cluster.knowledge()::version)
        .orElse(new UpdateCounts(Map.of()));
  }

  /// Whether an anomaly affects an item at a running node.
  static Value anyItem(
      ClusterSnapshot cluster, BiFunction<ClusterSnapshot, ReplicaState, Set<Item>> anomaly) {
    return new Value.Bool(
        cluster.running().stream().anyMatch(it -> !anomaly.apply(cluster, it.state()).isEmpty()));
  }

  static Value clockSeconds(ClusterSnapshot cluster, List<String> node) {
    return ClusterQueries.count(
        cluster.node(node.getFirst()).map(NodeSnapshot::clockOffsetMillis).orElse(0L) / 1_000);
  }

  private static Item item(String keyword) {
    return Item.parse(keyword).orElseThrow();
  }

  /// A counter's recording may be handed in for a cart lesson.
  private static CartView view(ClusterSnapshot cluster, String name) {
    return stateOf(cluster, name).map(CartState::view).orElse(NO_CART);
  }

  static Optional<CartState> stateOf(ClusterSnapshot cluster, String name) {
    return cluster.node(name).flatMap(node -> ExpectedCart.cartOf(node.state()));
  }
}
