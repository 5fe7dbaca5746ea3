package hearsay.ui.export.page;

import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.description.OperationLabel;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.Broadcasts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The operations that wait in each node's buffer, which `buffers.js` draws.
final class PageBuffers {
  private final Map<String, Map<StampedOperation, ObjectNode>> open = new HashMap<>();
  private final Map<String, List<StampedOperation>> latest = new HashMap<>();
  private final Map<String, ArrayNode> waits = new HashMap<>();

  /// Call it after every journal entry, because a wait can be shorter than the sampling interval.
  void sample(ClusterSnapshot shown, PageClock time) {
    shown.broadcasts().ifPresent(it -> sample(it, time.millis(), time.ticks(shown.atNanos())));
  }

  private void sample(Broadcasts now, long millis, long ticks) {
    now.snapshot().nodes().keySet().forEach(name -> open.putIfAbsent(name, new HashMap<>()));
    open.forEach(
        (name, waiting) -> {
          var node = now.snapshot().node(name).filter(NodeSnapshot::isRunning);
          var buffered = node.map(it -> now.buffer(it).buffered()).orElse(List.of());
          if (buffered.equals(latest.put(name, buffered))) {
            return;
          }
          for (var operation : List.copyOf(waiting.keySet())) {
            var wait = buffered.contains(operation) ? null : waiting.remove(operation);
            if (wait != null) {
              var isDelivered = node.filter(it -> now.hasDelivered(it, operation)).isPresent();
              wait.put("until", millis).put("end", ticks).put("isDelivered", isDelivered);
            }
          }
          for (var operation : buffered) {
            waiting.computeIfAbsent(
                operation, _ -> add(name, operation, now).put("since", millis).put("begin", ticks));
          }
        });
  }

  private ObjectNode add(String node, StampedOperation operation, Broadcasts now) {
    var label = OperationLabel.of(operation, now, Replicas.of(now.snapshot()));
    return of(node)
        .addObject()
        .put("label", label.title())
        .put("vector", label.vector())
        .put("colour", colour(operation));
  }

  static String colour(StampedOperation operation) {
    return "node-" + Replicas.colour(operation.author().name());
  }

  ArrayNode of(String node) {
    return waits.computeIfAbsent(node, _ -> JsonNodeFactory.instance.arrayNode());
  }
}
