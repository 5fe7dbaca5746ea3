package hearsay.teach.practice;

import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.MergeRule;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node with a cart.
///
/// @param state the state under a built-in rule
/// @param version how many updates the node has applied from each node
/// @param updates those updates
record CartNode(Object state, Set<Item> items, PnCounter version, Set<Past> updates) {
  /// An update, with its node's version right after it.
  record Past(Event event, Operation.OnCart operation, PnCounter version) {
    boolean hasSeen(Past other) {
      return version.covers(other.version);
    }

    boolean isAdd() {
      return operation instanceof Operation.Add;
    }
  }

  static CartNode empty(MergeRule<Object, CartView> rule) {
    return new CartNode(rule.empty(), Set.of(), PnCounter.empty(), Set.of());
  }

  CartNode next(
      MergeRule<Object, CartView> rule, Vectors nodes, Event event, @Nullable CartNode message) {
    var seen = new HashSet<>(updates);
    if (message != null) {
      var merged = rule.merge(state, message.state);
      seen.addAll(message.updates);
      return new CartNode(merged, rule.value(merged).items(), version.merge(message.version), seen);
    }
    if (!(event.update() instanceof Operation.OnCart operation)) {
      return this;
    }
    var replica = nodes.replica(event);
    var raised = version.plus(replica, 1, 0);
    var update =
        new Update(operation, replica, raised.tally(replica).increments(), event.timeMillis());
    var applied = rule.apply(state, update);
    seen.add(new Past(event, operation, raised));
    return new CartNode(applied, rule.value(applied).items(), raised, seen);
  }

  CartNode with(PnCounter otherVersion) {
    return new CartNode(state, items, otherVersion, updates);
  }

  /// Returns this node with the items that pass a test in its cart.
  CartNode showing(Predicate<Item> isInCart) {
    return new CartNode(
        state,
        Stream.of(Item.values()).filter(isInCart).collect(Collectors.toSet()),
        version,
        updates);
  }

  /// Whether a move is a receive without news, or sends nothing that the node has not sent before.
  static boolean isIdle(Move<CartNode> move) {
    var version = move.after().version;
    return move.event().receives()
        ? version.equals(move.before().version)
        : version.isEmpty()
            || move.earlier()
                .anyMatch(it -> it.event().sends() && it.after().version.equals(version));
  }
}
