package hearsay.engine.crdt;

import java.util.List;
import java.util.Set;

/// What a cart's rule decides by. Views switch on the basis, never on the rule. Every version
/// vector is a [PnCounter] whose increments count a replica's updates.
public sealed interface Basis {
  /// The rule has nothing to show, for example because the cart has never been written.
  record None() implements Basis {}

  /// The time and the writer of the cart that won.
  record Timestamp(long timeMillis, ActorId writer) implements Basis {}

  /// Concurrent versions of the cart.
  record Siblings(List<Sibling> siblings) implements Basis {
    public Siblings {
      siblings = List.copyOf(siblings);
    }
  }

  /// The adds that keep the items in the cart, and the version vector of all that the rule has
  /// seen.
  record Dots(List<Dot> dots, PnCounter seen) implements Basis {
    public Dots {
      dots = List.copyOf(dots);
    }
  }

  /// The state of a rule that the user wrote, as its language prints it.
  record Printed(String text) implements Basis {}

  /// One version of the cart, with its version vector.
  record Sibling(Set<Item> items, PnCounter vector) {
    public Sibling {
      items = Item.setOf(items);
    }
  }

  /// One add of an item, identified by its replica and its [Update#number].
  record Dot(Item item, ActorId replica, long number) {}
}
