package hearsay.journal.verdict;

import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.ClientRequest;
import hearsay.verify.rule.ModelStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Follows a story on three nodes with plain lists of updates, and no vectors, totals or ledgers.
final class AnomalyOracle {
  /// The anomalies at one node. Updates go by the names of their messages.
  ///
  /// @param premature the causes that each effect lacks
  /// @param repeated how often each duplicate was applied
  record Found(
      Map<String, List<String>> premature,
      Map<String, Integer> repeated,
      Set<Item> lost,
      Set<Item> returned) {}

  /// @param seen what the author had applied
  /// @param earlier what the author had made since its last restart
  private record Made(
      String name, int node, Operation operation, List<Integer> seen, List<Integer> earlier) {}

  private static final class Node {
    final List<Integer> made = new ArrayList<>();
    final List<Integer> applied = new ArrayList<>();
    final List<Integer> buffer = new ArrayList<>();
  }

  private final Rule rule;
  private final List<Made> updates = new ArrayList<>();
  private final Map<Integer, Node> nodes = new HashMap<>();
  private final Map<Integer, List<Integer>> messages = new HashMap<>();
  private boolean isCertain = true;

  AnomalyOracle(Rule rule) {
    this.rule = rule;
  }

  void accept(ModelStep step) {
    var node = at(step.node());
    switch (step) {
      case ModelStep.Apply it -> {
        int message = it.sent().orElseThrow();
        int id = updates.size();
        updates.add(
            new Made(
                "m" + message,
                it.node(),
                it.operation(),
                List.copyOf(node.applied),
                List.copyOf(node.made)));
        node.made.add(id);
        node.applied.add(id);
        var pushed =
            rule.isOperationBased() ? List.of(id) : rule == Rule.PN ? node.made : node.applied;
        messages.put(message, List.copyOf(pushed));
      }
      case ModelStep.Send it -> messages.put(it.message(), List.copyOf(node.applied));
      case ModelStep.Deliver it -> receive(node, messages.get(it.message()));
      case ModelStep.Restart it -> nodes.remove(it.node());
      default -> throw new AssertionError("not generated: " + step);
    }
    if (rule == Rule.VERSIONED) {
      var held = IntStream.rangeClosed(1, 3).mapToObj(it -> at(it).applied).distinct().toList();
      isCertain &=
          held.stream().map(it -> List.of(it.size(), sum(it))).distinct().count() > 1
              || held.size() == 1;
    }
  }

  private void receive(Node node, List<Integer> carried) {
    if (rule.isOperationBased()) {
      deliver(node, carried.getFirst(), rule.deliveryOrder().orElseThrow());
    } else if (rule != Rule.VERSIONED) {
      carried.stream().filter(it -> !node.applied.contains(it)).forEach(node.applied::add);
    } else if (carried.size() > node.applied.size()) {
      node.applied.clear();
      node.applied.addAll(carried);
    }
  }

  private void deliver(Node node, Integer id, DeliveryOrder order) {
    if (order == DeliveryOrder.ARRIVAL) {
      node.applied.add(id);
    } else if (!node.applied.contains(id) && !node.buffer.contains(id)) {
      node.buffer.add(id);
    }
    for (int i = 0; i < node.buffer.size(); i++) {
      var update = updates.get(node.buffer.get(i));
      if (node.applied.containsAll(
          order == DeliveryOrder.FIFO ? update.earlier() : update.seen())) {
        node.applied.add(node.buffer.remove(i));
        i = -1;
      }
    }
  }

  /// False once all nodes have had equal versioned states of different updates, which are then
  /// credited by convention.
  boolean isCertain() {
    return isCertain;
  }

  List<Long> version(int node) {
    return Stream.of(1, 2, 3)
        .map(author ->
            at(node).applied.stream().filter(it -> updates.get(it).node() == author).count())
        .toList();
  }

  long countLost() {
    return updates.size()
        - nodes.values().stream().flatMap(it -> it.applied.stream()).distinct().count();
  }

  /// @param shown the node's cart, which is empty for a counter
  Found anomalies(int node, Set<Item> shown) {
    var applied = at(node).applied;
    var premature = new HashMap<String, List<String>>();
    var repeated = new HashMap<String, Integer>();
    for (var id : applied) {
      var update = updates.get(id);
      var lacking =
          update.seen().stream().filter(it -> !applied.contains(it)).distinct().sorted().toList();
      if (!lacking.isEmpty()) {
        premature.put(update.name(), lacking.stream().map(it -> updates.get(it).name()).toList());
      }
      if (Collections.frequency(applied, id) > 1) {
        repeated.put(update.name(), Collections.frequency(applied, id));
      }
    }
    return new Found(
        premature,
        repeated,
        Stream.of(Item.values())
            .filter(it -> isExpected(it, applied) && !shown.contains(it))
            .collect(Collectors.toSet()),
        shown.stream().filter(it -> !isExpected(it, applied)).collect(Collectors.toSet()));
  }

  private boolean isExpected(Item item, List<Integer> applied) {
    var removes =
        applied.stream()
            .map(updates::get)
            .filter(it -> it.operation().equals(new Operation.Remove(item)))
            .toList();
    return applied.stream()
        .filter(id -> updates.get(id).operation().equals(new Operation.Add(item)))
        .anyMatch(add -> removes.stream().noneMatch(remove -> remove.seen().contains(add)));
  }

  /// Whether the updates that only `earlier` has would move the value in the direction in which the
  /// two results differ.
  static boolean isOlder(ClientRequest later, ClientRequest earlier) {
    var own = later.state().history();
    var missing = own.merge(earlier.state().history()).value().subtract(own.value());
    return missing.signum() != 0
        && missing.signum() == earlier.state().value().compareTo(own.value());
  }

  private int sum(List<Integer> ids) {
    return ids.stream()
        .mapToInt(id -> ((Operation.OnCounter) updates.get(id).operation()).signedAmount())
        .sum();
  }

  private Node at(int node) {
    return nodes.computeIfAbsent(node, _ -> new Node());
  }
}
