package hearsay.journal.snapshot;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartLedger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A cart compared with the one that its users expect. The expected cart contains an item if some
/// add of it was seen by no remove of it. It follows from the journal alone, without any rule.
///
/// @param items the expected items
/// @param lost expected items that the cart lacks
/// @param cameBack items in the cart although a remove has seen each of their adds
/// @param neverAdded items in the cart although it has seen no add of them
public record ExpectedCart(
    Set<Item> items, Set<Item> lost, Set<Item> cameBack, Set<Item> neverAdded) {
  public ExpectedCart {
    items = Item.setOf(items);
    lost = Item.setOf(lost);
    cameBack = Item.setOf(cameBack);
    neverAdded = Item.setOf(neverAdded);
  }

  /// Returns the state as a cart, or empty if it is a counter.
  public static Optional<CartState> cartOf(ReplicaState state) {
    return switch (state) {
      case CartState cart -> Optional.of(cart);
      case CounterState _ -> Optional.empty();
    };
  }

  /// Returns the expected items of all acknowledged updates, including those lost in a crash.
  public static Set<Item> ofAll(ClusterSnapshot snapshot) {
    return itemsOf(snapshot.cartLedger().latest(_ -> true));
  }

  /// Returns the expected items of the updates in a history of a node or a message.
  public static Set<Item> ofSeen(ClusterSnapshot snapshot, PnCounter history) {
    return itemsOf(snapshot.cartLedger().latest(update -> update.isIn(history)));
  }

  /// Returns the acknowledged updates that no running node has seen and no message carries.
  public static List<Update> lostUpdates(ClusterSnapshot snapshot) {
    var kept = PnOperations.join(snapshot.running()).merge(PnOperations.inFlight(snapshot));
    return snapshot
        .cartLedger()
        .between(kept, PnOperations.of(snapshot.operations().acknowledged()));
  }

  /// Compares a state with the expected cart of the updates that it has seen.
  public static ExpectedCart compare(ClusterSnapshot snapshot, CartState state) {
    var seen = snapshot.cartLedger().latest(update -> update.isIn(state.history()));
    var expected = itemsOf(seen);
    var extra = without(state.items(), expected);
    var cameBack =
        Item.setOf(
            extra.stream()
                .filter(item -> of(new Operation.Add(item), seen).findAny().isPresent())
                .toList());
    return new ExpectedCart(
        expected, without(expected, state.items()), cameBack, without(extra, cameBack));
  }

  /// Whether the compared cart has exactly the expected items.
  public boolean isMet() {
    return lost.isEmpty() && cameBack.isEmpty() && neverAdded.isEmpty();
  }

  private static Set<Item> itemsOf(List<CartLedger.Entry> entries) {
    return Item.setOf(Stream.of(Item.values()).filter(item -> isExpected(item, entries)).toList());
  }

  private static boolean isExpected(Item item, List<CartLedger.Entry> entries) {
    var seenByRemoves =
        of(new Operation.Remove(item), entries)
            .map(CartLedger.Entry::seen)
            .reduce(PnCounter.empty(), PnCounter::merge);
    return of(new Operation.Add(item), entries).anyMatch(add -> !add.update().isIn(seenByRemoves));
  }

  private static Stream<CartLedger.Entry> of(Operation operation, List<CartLedger.Entry> entries) {
    return entries.stream().filter(entry -> entry.update().operation().equals(operation));
  }

  private static Set<Item> without(Set<Item> items, Set<Item> others) {
    return Item.setOf(items.stream().filter(item -> !others.contains(item)).toList());
  }
}
