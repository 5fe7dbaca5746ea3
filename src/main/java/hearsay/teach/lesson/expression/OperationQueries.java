package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.HashSet;
import java.util.List;

/// The implementations of the [ClusterFunction]s that examine an operation-based counter. A node
/// that is unknown or replicates its state has delivered and buffered nothing.
final class OperationQueries {
  private OperationQueries() {}

  static Value buffered(ClusterSnapshot cluster, List<String> node) {
    return ClusterQueries.count(buffer(cluster, node.getFirst()).buffered().size());
  }

  static Value delivered(ClusterSnapshot cluster, List<String> node) {
    return CartQueries.byNode(cluster, buffer(cluster, node.getFirst()).vector());
  }

  /// Whether the receiver lacks one of the author's operations that it has not missed for good.
  static boolean isExpecting(Broadcasts broadcasts, NodeSnapshot receiver, NodeSnapshot author) {
    var past = new HashSet<>(broadcasts.delivered(receiver));
    past.addAll(broadcasts.missed(receiver));
    return broadcasts.delivered(author).stream()
        .anyMatch(it -> it.author().equals(author.actor()) && !past.contains(it));
  }

  private static DeliveryBuffer buffer(ClusterSnapshot cluster, String name) {
    return cluster
        .broadcasts()
        .flatMap(broadcasts -> cluster.node(name).map(broadcasts::buffer))
        .orElse(DeliveryBuffer.empty(DeliveryOrder.ARRIVAL));
  }
}
