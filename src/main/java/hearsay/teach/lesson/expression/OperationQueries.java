package hearsay.teach.lesson.expression;

import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.UpdateCounts;
import java.util.List;

/// The implementations of the [ClusterFunction]s that examine an operation-based counter. A node
/// that is unknown or replicates its state has delivered and buffered nothing.
final class OperationQueries {
  private OperationQueries() {}

  static Value buffered(ClusterSnapshot cluster, List<String> node) {
    return ClusterQueries.count(buffer(cluster, node.getFirst()).buffered().size());
  }

  static Value delivered(ClusterSnapshot cluster, List<String> node) {
    var counts = UpdateCounts.of(buffer(cluster, node.getFirst()).vector());
    return new Value.Vector(counts.vector(ClockQueries.entryNames(cluster)));
  }

  private static DeliveryBuffer buffer(ClusterSnapshot cluster, String name) {
    return cluster
        .broadcasts()
        .flatMap(broadcasts -> cluster.node(name).map(broadcasts::buffer))
        .orElse(DeliveryBuffer.empty(DeliveryOrder.ARRIVAL));
  }
}
