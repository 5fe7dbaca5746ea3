package hearsay.engine.rule;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import java.util.HashSet;
import java.util.Set;

/// Operations on a plain set of items.
final class Carts {
  private Carts() {}

  /// Returns a copy of the items, with the operation's item added or removed.
  static Set<Item> edit(Set<Item> items, Operation operation) {
    var edited = new HashSet<>(items);
    switch (operation(operation)) {
      case Operation.Add(var item) -> edited.add(item);
      case Operation.Remove(var item) -> edited.remove(item);
    }
    return Item.setOf(edited);
  }

  static Operation.OnCart operation(Operation operation) {
    return switch (operation) {
      case Operation.OnCart onCart -> onCart;
      case Operation.OnCounter _ ->
          throw new IllegalArgumentException("a cart cannot apply " + operation);
    };
  }
}
