package hearsay.journal.export;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.stream.Collectors;

/// The untranslated form of a node's value, for other programs to read.
final class ExportedValue {
  private ExportedValue() {}

  /// Returns a number, or a cart such as `[eggs milk]` with its items in alphabetical order.
  static String of(NodeSnapshot node) {
    return switch (node.state()) {
      case CounterState _ -> node.shownValue().toString();
      case CartState cart ->
          cart.items().stream()
              .map(Item::keyword)
              .sorted()
              .collect(Collectors.joining(" ", "[", "]"));
    };
  }
}
