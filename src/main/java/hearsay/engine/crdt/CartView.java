package hearsay.engine.crdt;

import java.util.Set;

/// What a cart shows: its items, in the order of [Item], and what its rule decides by.
public record CartView(Set<Item> items, Basis basis) {
  public CartView {
    items = Item.setOf(items);
  }
}
