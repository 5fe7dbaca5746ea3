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
  private final ObjectProperty<Map<String, Integer>> amounts = new SimpleObjectProperty<>(Map.of());

  /// The queued amount (+1 or -1) by node. The map is replaced rather than modified, so that a
  /// change to many nodes causes only one redraw.
  ObjectProperty<Map<String, Integer>> amounts() {
    return amounts;
  }

  /// Sets the node's queued update, or removes the update if the same amount is already queued.
  void toggle(String node, int amount) {
    change(
        armed -> {
          if (!armed.remove(node, amount)) {
            armed.put(node, amount);
          }
        });
  }

  void toggleAll(ClusterSnapshot now, int amount) {
    var all = new HashMap<String, Integer>();
    now.nodes().keySet().stream()
        .filter(node -> isRunning(now, node))
        .forEach(node -> all.put(node, amount));
    amounts.set(all.equals(amounts.get()) ? Map.of() : Map.copyOf(all));
  }

  Map<String, Operation> take() {
    var taken = new TreeMap<String, Operation>(NodeNames.ORDER);
    amounts.get().forEach((node, amount) -> taken.put(node, Operation.of(amount)));
    clear();
    return taken;
  }

  /// Discards the queued updates of nodes that are not running.
  void onFrame(ClusterSnapshot now) {
    if (!amounts.get().keySet().stream().allMatch(node -> isRunning(now, node))) {
      change(armed -> armed.keySet().removeIf(node -> !isRunning(now, node)));
    }
  }

  void clear() {
    amounts.set(Map.of());
  }

  private void change(Consumer<Map<String, Integer>> change) {
    var armed = new HashMap<>(amounts.get());
    change.accept(armed);
    amounts.set(Map.copyOf(armed));
  }

  private static boolean isRunning(ClusterSnapshot now, String name) {
    return now.node(name).filter(NodeSnapshot::isRunning).isPresent();
  }
}
