package hearsay.engine.rule;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.Basis.Dot;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Update;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/// An observed-remove set: a remove cancels only the adds that it has seen, so a concurrent add
/// wins. A version vector takes the place of tombstones (Bieniusa et al.: "An optimized
/// conflict-free replicated set", INRIA RR-8083, 2012).
final class OrSet implements MergeRule<OrSet.State, CartView> {
  /// The adds that are still in force, and all updates seen. `seen` includes every dot.
  record State(Set<Dot> dots, VersionVector seen) {
    /// Whether this state has seen the add and no longer holds it.
    boolean hasDropped(Dot dot) {
      return seen.includes(dot.replica(), dot.number()) && !dots.contains(dot);
    }
  }

  /// The order in which dots are shown. It has no effect on merging.
  static final Comparator<Dot> ORDER =
      Comparator.comparing(Dot::item).thenComparing(Dot::replica).thenComparingLong(Dot::number);

  @Override
  public State empty() {
    return new State(Set.of(), VersionVector.EMPTY);
  }

  /// A remove drops the item's dots. An add replaces them with a new one.
  @Override
  public State apply(State state, Update update) {
    var operation = Carts.operation(update.operation());
    var dots = new HashSet<>(state.dots());
    dots.removeIf(dot -> dot.item() == operation.item());
    if (operation instanceof Operation.Add(var item)) {
      dots.add(new Dot(item, update.replica(), update.number()));
    }
    return new State(Set.copyOf(dots), state.seen().with(update.replica(), update.number()));
  }

  /// Keeps a dot if both sides have it, or if the side without it has not seen it.
  @Override
  public State merge(State own, State other) {
    var dots = new HashSet<>(own.dots());
    dots.addAll(other.dots());
    dots.removeIf(dot -> own.hasDropped(dot) || other.hasDropped(dot));
    return new State(Set.copyOf(dots), own.seen().merge(other.seen()));
  }

  @Override
  public CartView value(State state) {
    var dots = state.dots().stream().sorted(ORDER).toList();
    var items = Item.setOf(dots.stream().map(Dot::item).toList());
    return new CartView(items, new Basis.Dots(dots, state.seen().entries()));
  }
}
