package hearsay.ui.graph.model;

import hearsay.journal.description.Description;
import hearsay.journal.snapshot.ClusterSnapshot;

/// The outline of the cards in a cluster.
public enum CardForm {
  COUNTER,
  /// A counter with a vector and a buffer below it.
  BUFFER,
  CART;

  public static CardForm of(ClusterSnapshot snapshot) {
    if (!snapshot.rule().type().isCounter()) {
      return CART;
    }
    return Description.sample(snapshot).has(Description.Kind.DELIVERED) ? BUFFER : COUNTER;
  }
}
