package hearsay.ui.model.command;

import hearsay.engine.crdt.Operation;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// Updates queued to be applied concurrently, at most one per node. Application thread only.
final class ArmedOperations {
  private final ObjectProperty<Map<String, Operation>> updates =
      new SimpleObjectProperty<>(Map.of());

  /// The queued update by node. The map is replaced rather than modified, so that a change to many
  /// nodes causes only one redraw.
  ObjectProperty<Map<String, Operation>> updates() {
    return updates;
  }

  /// Sets the node's queued update, or removes the update if the same one is already queued.
  void toggle(String node, Operation update) {
    change(armed -> {
      if (!armed.remove(node, update)) {
        armed.put(node, update);
      }
    });
  }

  void toggleAll(ClusterSnapshot now, Operation update) {
    var all = new HashMap<String, Operation>();
    now.nodes().keySet().stream()
        .filter(node -> isRunning(now, node))
        .forEach(node -> all.put(node, update));
    updates.set(all.equals(updates.get()) ? Map.of() : Map.copyOf(all));
  }

  Map<String, Operation> take() {
    var taken = new TreeMap<String, Operation>(NodeNames.ORDER);
    taken.putAll(updates.get());
    clear();
    return taken;
  }

  /// Discards the queued updates of nodes that are not running.
  void onFrame(ClusterSnapshot now) {
    if (!updates.get().keySet().stream().allMatch(node -> isRunning(now, node))) {
      change(armed -> armed.keySet().removeIf(node -> !isRunning(now, node)));
    }
  }

  void clear() {
    updates.set(Map.of());
  }

  private void change(Consumer<Map<String, Operation>> change) {
    var armed = new HashMap<>(updates.get());
    change.accept(armed);
    updates.set(Map.copyOf(armed));
  }

  private static boolean isRunning(ClusterSnapshot now, String name) {
    return now.node(name).filter(NodeSnapshot::isRunning).isPresent();
  }
}
