package hearsay.engine.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Update;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/// A register that keeps the whole cart with the latest timestamp, and discards every other write
/// (Shapiro, Preguiça, Baquero, Zawirski: "A comprehensive study of convergent and commutative
/// replicated data types", 2011, section 3.2.1). The state is empty until the first write.
final class LastWriterWins implements MergeRule<Optional<LastWriterWins.Write>, CartView> {
  record Write(Set<Item> items, long timeMillis, ActorId writer, long number) {}

  /// The writer and its update number break ties, so that every node picks the same winner.
  private static final Comparator<Write> ORDER =
      Comparator.comparingLong(Write::timeMillis)
          .thenComparing(Write::writer)
          .thenComparingLong(Write::number);

  @Override
  public Optional<Write> empty() {
    return Optional.empty();
  }

  /// A node's own write is merged like any other, so a write from a slow clock may change nothing.
  @Override
  public Optional<Write> apply(Optional<Write> state, Update update) {
    var items = Carts.edit(value(state).items(), update.operation());
    var write = new Write(items, update.timeMillis(), update.replica(), update.number());
    return merge(state, Optional.of(write));
  }

  @Override
  public Optional<Write> merge(Optional<Write> own, Optional<Write> other) {
    if (own.isEmpty() || other.isEmpty()) {
      return own.isEmpty() ? other : own;
    }
    return ORDER.compare(other.get(), own.get()) > 0 ? other : own;
  }

  @Override
  public CartView value(Optional<Write> state) {
    if (state.isEmpty()) {
      return new CartView(Set.of(), new Basis.None());
    }
    var write = state.get();
    return new CartView(write.items(), new Basis.Timestamp(write.timeMillis(), write.writer()));
  }
}
