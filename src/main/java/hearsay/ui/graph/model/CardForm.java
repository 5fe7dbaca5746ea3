package hearsay.ui.graph.model;

import hearsay.journal.description.Description;
import hearsay.journal.snapshot.ClusterSnapshot;

/// The outline of the cards in a cluster.
public enum CardForm {
  COUNTER,
  /// A counter that gossips in rounds. Many of them leave room for the arrows of their calls.
  CALLER,
  /// A counter with a vector and a buffer below it.
  BUFFER,
  CART;

  public static CardForm of(ClusterSnapshot snapshot) {
    if (!snapshot.rule().type().isCounter()) {
      return CART;
    }
    if (snapshot.rounds().isOn()) {
      return CALLER;
    }
    return Description.sample(snapshot).has(Description.Kind.DELIVERED) ? BUFFER : COUNTER;
  }

  /// Whether a card shows only a value and its entries.
  public boolean isPlainCounter() {
    return this == COUNTER || this == CALLER;
  }
}
