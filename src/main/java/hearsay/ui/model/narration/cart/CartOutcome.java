package hearsay.ui.model.narration.cart;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartLedger.Entry;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Explains a cart from its view and the updates that it has seen. The explanation does not depend
/// on the order of deliveries, so it lasts as long as the cart does, even in a continued run.
final class CartOutcome {
  /// The order of timestamps, in which the writer breaks a tie.
  private static final Comparator<Update> BY_TIMESTAMP =
      Comparator.comparingLong(Update::timeMillis)
          .thenComparing(Update::replica)
          .thenComparingLong(Update::number);

  private final CartState cart;
  private final ExpectedCart expected;

  /// The updates that the cart has seen, newest first.
  private final List<Entry> seen;

  CartOutcome(CartState cart, ClusterSnapshot now) {
    this.cart = cart;
    expected = ExpectedCart.compare(now, cart);
    seen =
        now.cartLedger().entries().reversed().stream()
            .filter(entry -> entry.update().isIn(cart.history()))
            .toList();
  }

  /// Returns the reasons, starting with those for any difference from the expected cart.
  List<CartReason> reasons() {
    Stream<CartReason> reasons =
        switch (cart.view().basis()) {
          case Basis.None _, Basis.Printed _ -> Stream.empty();
          case Basis.Timestamp stamp -> ofTimestamp(stamp);
          case Basis.Siblings(var siblings) -> ofSiblings(siblings);
          case Basis.Dots dots -> ofDots(dots);
        };
    return reasons.distinct().toList();
  }

  /// Returns the updates that the cart fails to reflect, newest first: an add that no remove has
  /// seen for each lost item, and the last remove of each item that came back.
  List<Entry> overruled() {
    var lost =
        expected.lost().stream().map(item -> all(new Operation.Add(item)).filter(this::stands));
    var back = expected.cameBack().stream().map(item -> all(new Operation.Remove(item)));
    var found = Stream.concat(lost, back).flatMap(entries -> entries.limit(1)).toList();
    return seen.stream().filter(found::contains).toList();
  }

  private Optional<CartReason.Ignored> ignored(Entry write) {
    return rival(write, other -> hasSeen(write, other))
        .map(held -> new CartReason.Ignored(write.update(), stamp(held)));
  }

  private Stream<CartReason> ofTimestamp(Basis.Timestamp stamp) {
    var winner = seen.stream().filter(entry -> stamp(entry).equals(stamp)).findFirst();
    var discarded =
        winner.stream().flatMap(won -> seen.stream().filter(it -> !includes(won, it)).limit(1));
    var defeats =
        Stream.concat(overruled().stream(), discarded).flatMap(it -> defeat(it).stream()).toList();
    return defeats.isEmpty() ? Stream.of(new CartReason.Latest(stamp)) : defeats.stream();
  }

  private Optional<CartReason> defeat(Entry write) {
    return ignored(write)
        .map(CartReason.class::cast)
        .or(() -> rival(write, other -> !hasSeen(other, write)).map(it -> replaced(write, it)));
  }

  /// Names the last cart of the write's node that lost to `winner`, which is what its card showed.
  private CartReason replaced(Entry write, Entry winner) {
    var loser =
        seen.stream()
            .filter(it -> it.update().replica().equals(write.update().replica()))
            .filter(it -> includes(it, write) && !hasSeen(it, winner) && beats(winner, it))
            .max(Comparator.comparing(Entry::update, BY_TIMESTAMP))
            .orElse(write);
    return new CartReason.Replaced(stamp(winner), stamp(loser));
  }

  /// Returns the candidate with the latest timestamp, if it is later than that of `write`.
  private Optional<Entry> rival(Entry write, Predicate<Entry> isCandidate) {
    return seen.stream()
        .filter(other -> beats(other, write) && isCandidate.test(other))
        .max(Comparator.comparing(Entry::update, BY_TIMESTAMP));
  }

  private Stream<CartReason> ofSiblings(List<Basis.Sibling> siblings) {
    var reasons = new ArrayList<CartReason>();
    for (var entry : overruled()) {
      var update = entry.update();
      if (update.operation() instanceof Operation.Remove(var item)) {
        var isVisible =
            siblings.stream()
                .anyMatch(it -> it.items().contains(item) && !update.isIn(it.vector()));
        reasons.add(
            isVisible
                ? new CartReason.Concurrent(siblings)
                : new CartReason.Inherited(item, update.replica()));
      }
    }
    if (siblings.size() > 1) {
      reasons.add(new CartReason.Concurrent(siblings));
    } else if (reasons.isEmpty() && !siblings.isEmpty()) {
      reasons.add(new CartReason.Sole(siblings.getFirst().vector()));
    }
    return reasons.stream();
  }

  private Stream<CartReason> ofDots(Basis.Dots view) {
    var contested = contested();
    var wins = new ArrayList<CartReason>();
    var dropped = new ArrayList<CartReason>();
    var added = new ArrayList<CartReason>();
    for (var dot : view.dots()) {
      var add = all(new Operation.Add(dot.item())).filter(it -> isDotOf(it, dot)).findFirst();
      var removes = all(new Operation.Remove(dot.item())).filter(contested::contains);
      var concurrent = add.flatMap(it -> removes.filter(other -> !hasSeen(it, other)).findFirst());
      if (concurrent.isPresent()) {
        wins.add(new CartReason.AddWins(dot, concurrent.get().update().replica()));
      } else if (add.filter(contested::contains).isPresent()) {
        added.add(new CartReason.Unseen(dot));
      }
    }
    for (var entry : contested) {
      if (entry.update().operation() instanceof Operation.Remove(var item)) {
        var dots = dotsHeldBefore(entry, item);
        if (!dots.isEmpty()) {
          var isGone = !cart.items().contains(item);
          dropped.add(new CartReason.Dropped(dots, entry.update().replica(), isGone));
        }
      }
    }
    return Stream.of(wins, dropped, added).flatMap(List::stream);
  }

  /// Returns the last update of each branch of the history, and every update that one of those had
  /// not seen. Without concurrency, this is just the newest update.
  private List<Entry> contested() {
    var past = seen.stream().map(Entry::seen).reduce(PnCounter.empty(), PnCounter::merge);
    var heads = seen.stream().filter(entry -> !entry.update().isIn(past)).toList();
    return seen.stream().filter(it -> heads.stream().anyMatch(head -> !hasSeen(head, it))).toList();
  }

  /// Returns the dots of the adds that `remove` had seen, and no other update of the item had.
  private List<Basis.Dot> dotsHeldBefore(Entry remove, Item item) {
    var adds = all(new Operation.Add(item)).filter(it -> hasSeen(remove, it)).toList();
    var superseded =
        Stream.concat(
                adds.stream(), all(new Operation.Remove(item)).filter(it -> hasSeen(remove, it)))
            .map(Entry::seen)
            .reduce(PnCounter.empty(), PnCounter::merge);
    return adds.stream()
        .map(Entry::update)
        .filter(add -> !add.isIn(superseded))
        .map(add -> new Basis.Dot(item, add.replica(), add.number()))
        .toList();
  }

  private Stream<Entry> all(Operation operation) {
    return seen.stream().filter(entry -> entry.update().operation().equals(operation));
  }

  private boolean stands(Entry add) {
    return add.update().operation() instanceof Operation.Add(var item)
        && all(new Operation.Remove(item)).noneMatch(remove -> hasSeen(remove, add));
  }

  private static boolean isDotOf(Entry add, Basis.Dot dot) {
    return add.update().replica().equals(dot.replica()) && add.update().number() == dot.number();
  }

  private static boolean hasSeen(Entry later, Entry earlier) {
    return earlier.update().isIn(later.seen());
  }

  private static boolean includes(Entry later, Entry earlier) {
    return later.equals(earlier) || hasSeen(later, earlier);
  }

  private static boolean beats(Entry one, Entry other) {
    return BY_TIMESTAMP.compare(one.update(), other.update()) > 0;
  }

  private static Basis.Timestamp stamp(Entry write) {
    return new Basis.Timestamp(write.update().timeMillis(), write.update().replica());
  }
}
