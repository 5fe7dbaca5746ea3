package hearsay.ui.graph.flight;

import hearsay.engine.crdt.ActorId;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardPlan;
import org.jspecify.annotations.Nullable;

/// Where the cards of a [CardPlan] show what messages are compared with. Only nodes that have a
/// card are asked for.
public interface Slots {
  /// Returns the bounds of an entry. Without such an entry on the card, they are those of what
  /// stands for the whole state, such as its version, or else the card's.
  Box of(String node, @Nullable ActorId replica);

  /// Returns the y below which the marks of a card stand.
  double floor(String node);

  /// Returns the y above which the marks of a card stand if they cannot below it, given its top.
  default double ceiling(String node, double top) {
    return top;
  }

  /// Returns slots that are the whole cards.
  static Slots ofCards(CardPlan plan) {
    return new Slots() {
      @Override
      public Box of(String node, @Nullable ActorId replica) {
        return plan.box(node);
      }

      @Override
      public double floor(String node) {
        return plan.box(node).bottom();
      }
    };
  }
}
