package hearsay.verify.rule;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;

/// What a node shows.
public sealed interface Value {
  /// Returns "eggs, milk", "empty" or "-9". Items keep the names that they have in stories.
  String text();

  record Items(Set<Item> items) implements Value {
    public Items {
      items = Item.setOf(items);
    }

    /// Returns the items' keywords in alphabetical order.
    public List<String> keywords() {
      return items.stream().map(Item::keyword).sorted().toList();
    }

    @Override
    public String text() {
      return items.isEmpty()
          ? Texts.of(Value.class).get("state.empty")
          : String.join(", ", keywords());
    }
  }

  record Total(BigInteger total) implements Value {
    @Override
    public String text() {
      return total.toString();
    }
  }
}
