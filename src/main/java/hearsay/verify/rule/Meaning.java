package hearsay.verify.rule;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;

/// What users expect of a data type: which updates they can make, and what they should then see.
public enum Meaning {
  CART,
  /// A cart that has no remove.
  GROW_ONLY_CART,
  COUNTER,
  /// A counter that refuses to go below zero.
  UNSIGNED_COUNTER;

  public boolean isCart() {
    return switch (this) {
      case CART, GROW_ONLY_CART -> true;
      case COUNTER, UNSIGNED_COUNTER -> false;
    };
  }

  /// Returns the operations of the short stories that are tried exhaustively.
  List<Operation> operations() {
    return isCart()
        ? List.of(
            new Operation.Add(Item.MILK),
            new Operation.Add(Item.EGGS),
            new Operation.Remove(Item.MILK),
            new Operation.Remove(Item.EGGS))
        : List.of(Operation.of(1), Operation.of(-1));
  }

  boolean accepts(Operation operation) {
    return switch (operation) {
      case Operation.Add _ -> isCart();
      case Operation.Remove _ -> this == CART;
      case Operation.OnCounter _ -> !isCart();
    };
  }

  /// Whether a user who sees `shown` can ask for an accepted operation.
  boolean allows(Value shown, Operation operation) {
    return switch (shown) {
      case Value.Items(var items) ->
          !(operation instanceof Operation.Remove(var item)) || items.contains(item);
      case Value.Total(var total) ->
          this != UNSIGNED_COUNTER
              || total.add(BigInteger.valueOf(amount(operation))).signum() >= 0;
    };
  }

  /// Returns the sum of the updates, or the items with an add that no remove of them has seen.
  Value expected(List<PastUpdate> updates) {
    if (!isCart()) {
      long sum = updates.stream().mapToLong(update -> amount(update.operation())).sum();
      return new Value.Total(BigInteger.valueOf(sum));
    }
    var cancelled = new EnumMap<Item, UpdateIds>(Item.class);
    for (var update : updates) {
      if (update.operation() instanceof Operation.Remove(var item)) {
        cancelled.merge(item, update.seen(), UpdateIds::union);
      }
    }
    var items = new HashSet<Item>();
    for (var update : updates) {
      if (update.operation() instanceof Operation.Add(var item)
          && !cancelled.getOrDefault(item, UpdateIds.NONE).contains(update.id())) {
        items.add(item);
      }
    }
    return new Value.Items(items);
  }

  private static long amount(Operation operation) {
    return operation.tally().increments() - operation.tally().decrements();
  }
}
