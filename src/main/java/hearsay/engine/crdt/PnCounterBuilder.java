package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

import java.util.Arrays;

/// A builder for a [PnCounter]. Entries must be added in order of replica ID. Not thread-safe.
public final class PnCounterBuilder {
  private ActorId[] actors;
  private Totals totals;
  private int size;

  public PnCounterBuilder(int expectedSize) {
    actors = new ActorId[expectedSize];
    totals = new Totals(expectedSize, 1);
  }

  /// Appends an entry. Each total must be in 0..[Tally#MAX], and at least one must be positive.
  public PnCounterBuilder add(ActorId actor, long actorIncrements, long actorDecrements) {
    require(
        size == 0 || actors[size - 1].compareTo(actor) < 0,
        "replica IDs must be in ascending order");
    require(
        actorIncrements >= 0
            && actorIncrements <= Tally.MAX
            && actorDecrements >= 0
            && actorDecrements <= Tally.MAX
            && (actorIncrements | actorDecrements) != 0,
        "totals must be in 0..2^62 and must not both be 0");
    ensureCapacity(1, Totals.widthOf(actorIncrements, actorDecrements));
    actors[size] = actor;
    totals.set(size, actorIncrements, actorDecrements);
    size++;
    return this;
  }

  /// Adds the entries of `state` between the indexes `from` (inclusive) and `to` (exclusive).
  PnCounterBuilder addAll(PnCounter state, int from, int to) {
    if (from < to) {
      require(
          size == 0 || actors[size - 1].compareTo(state.actorAt(from)) < 0,
          "replica IDs must be in ascending order");
      ensureCapacity(to - from, state.width());
      state.copyTo(from, to, actors, totals, size);
      size += to - from;
    }
    return this;
  }

  public int size() {
    return size;
  }

  public PnCounter build() {
    if (size == 0) {
      return PnCounter.empty();
    }
    if (size < actors.length) {
      resize(size, totals.width());
    }
    return new PnCounter(actors, totals);
  }

  private void ensureCapacity(int more, int width) {
    boolean isFull = size + more > actors.length;
    if (isFull || width > totals.width()) {
      int capacity = isFull ? Math.max(size + more, 2 * actors.length) : actors.length;
      resize(capacity, Math.max(width, totals.width()));
    }
  }

  private void resize(int capacity, int width) {
    actors = capacity == actors.length ? actors : Arrays.copyOf(actors, capacity);
    totals = new Totals(capacity, width).setAll(0, totals, 0, size);
  }
}
