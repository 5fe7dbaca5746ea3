package hearsay.engine.crdt;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// An immutable PN-counter, a state-based CRDT that stores each replica's total increments and
/// decrements (Shapiro, Preguiça, Baquero, Zawirski: "A comprehensive study of convergent and
/// commutative replicated data types", 2011, specification 7).
///
/// Totals only grow, and [#merge] takes the maximum of each total. Merging is commutative,
/// associative and idempotent, so replicas converge even if messages are reordered or duplicated.
///
/// Entries are stored in parallel arrays sorted by replica ID, so merging a small delta costs
/// little more than a copy. Value, version and hash are cached without locking, which is safe
/// because all threads compute the same immutable result.
public final class PnCounter implements CounterState {
  private static final PnCounter EMPTY = new PnCounter(new ActorId[0], new Totals(0, 1));

  /// The minimum number of entries for which a merge updates the cached hash incrementally.
  private static final int MANY_ENTRIES = 64;

  private final ActorId[] actors;
  private final Totals totals;

  private @Nullable BigInteger value;
  private @Nullable BigInteger version;
  private @Nullable StateHash hash;

  /// Creates a counter without copying the arguments, which the caller must no longer modify.
  /// `actors` must be strictly ascending, and each entry must have a non-zero total.
  PnCounter(ActorId[] actors, Totals totals) {
    this.actors = actors;
    this.totals = totals;
  }

  public static PnCounter empty() {
    return EMPTY;
  }

  /// Creates a counter from these entries, omitting any that equal [Tally#ZERO].
  public static PnCounter of(SortedMap<ActorId, Tally> entries) {
    var builder = new PnCounterBuilder(entries.size());
    entries.forEach((actor, tally) -> {
      if (!tally.equals(Tally.ZERO)) {
        builder.add(actor, tally.increments(), tally.decrements());
      }
    });
    return builder.build();
  }

  public static PnCounter of(ActorId actor, Tally tally) {
    return tally.equals(Tally.ZERO)
        ? EMPTY
        : new PnCounterBuilder(1).add(actor, tally.increments(), tally.decrements()).build();
  }

  /// Returns the replica's totals, or [Tally#ZERO] if the replica has no entry.
  public Tally tally(ActorId actor) {
    int index = indexOf(actor, 0);
    return index < 0 ? Tally.ZERO : tallyAt(index);
  }

  /// Returns a copy with the given non-negative amounts added to the totals of `actor`.
  ///
  /// @throws CounterLimitException if a total would exceed [Tally#MAX]
  public PnCounter plus(ActorId actor, long moreIncrements, long moreDecrements) {
    require(moreIncrements >= 0 && moreDecrements >= 0, "amounts must not be negative");
    var now = tally(actor);
    return merge(
        of(
            actor,
            new Tally(
                sumWithinLimit(actor, "increments", now.increments(), moreIncrements),
                sumWithinLimit(actor, "decrements", now.decrements(), moreDecrements))));
  }

  /// Returns the pointwise maximum of both states. If one state already includes all updates of the
  /// other, that instance is returned. If the states are equal, `this` is returned.
  public PnCounter merge(PnCounter other) {
    if (covers(other)) {
      return this;
    }
    if (other.covers(this)) {
      return other;
    }
    // Share the actor array where possible, because the journal retains every state.
    int missing = countMissing(other);
    var allActors = missing == 0 ? actors : new ActorId[size() + missing];
    var merged = new Totals(allActors.length, Math.max(totals.width(), other.totals.width()));
    var mergedHash = size() < MANY_ENTRIES ? null : hash;
    int next = 0;
    int added = 0;
    for (int i = 0; i < other.size(); i++) {
      int found = indexOf(other.actors[i], next);
      int end = found < 0 ? ~found : found + 1;
      copyTo(next, end, allActors, merged, next + added);
      next = end;
      if (found < 0) {
        allActors[end + added++] = other.actors[i];
      }
      var before = found < 0 ? Tally.ZERO : tallyAt(found);
      var after = before.max(other.tallyAt(i));
      merged.set(end + added - 1, after.increments(), after.decrements());
      if (mergedHash != null && !after.equals(before)) {
        mergedHash = mergedHash.with(other.actors[i], before, after);
      }
    }
    copyTo(next, size(), allActors, merged, next + added);
    var both = new PnCounter(allActors, merged);
    both.hash = mergedHash;
    return both;
  }

  /// Returns a delta containing the entries that are missing from `known` or have a lower total
  /// there. `known.merge(delta)` equals `known.merge(this)`. If the delta would contain every
  /// entry, `this` is returned.
  public PnCounter deltaSince(PnCounter known) {
    if (known.isEmpty()) {
      return this;
    }
    PnCounterBuilder delta = null; // allocated lazily, since often every entry is new
    int next = 0;
    for (int i = 0; i < size(); i++) {
      int found = known.indexOf(actors[i], next);
      next = found < 0 ? ~found : found + 1;
      boolean isKnown = found >= 0 && known.coversAt(found, this, i);
      if (isKnown && delta == null) {
        delta = new PnCounterBuilder(i).addAll(this, 0, i);
      } else if (!isKnown && delta != null) {
        delta.add(actors[i], incrementsAt(i), decrementsAt(i));
      }
    }
    return delta == null ? this : delta.build();
  }

  /// Returns only the entries of the given replica IDs, which must be sorted.
  public PnCounter only(List<ActorId> ascending) {
    var entries = new PnCounterBuilder(ascending.size());
    int next = 0;
    for (var actor : ascending) {
      int found = indexOf(actor, next);
      next = found < 0 ? ~found : found + 1;
      if (found >= 0) {
        entries.add(actors[found], incrementsAt(found), decrementsAt(found));
      }
    }
    return entries.build();
  }

  /// Returns the sorted replica IDs whose tallies in this counter and in `other` satisfy `test`.
  public List<ActorId> actorsWhere(PnCounter other, BiPredicate<Tally, Tally> test) {
    var passed = new ArrayList<ActorId>();
    int next = 0;
    for (int i = 0; i < size(); i++) {
      int found = other.indexOf(actors[i], next);
      next = found < 0 ? ~found : found + 1;
      if (test.test(tallyAt(i), found < 0 ? Tally.ZERO : other.tallyAt(found))) {
        passed.add(actors[i]);
      }
    }
    return passed;
  }

  /// Filters a sorted list down to the replica IDs that have an entry in this counter.
  public List<ActorId> known(List<ActorId> ascending) {
    var known = new ArrayList<ActorId>(ascending.size());
    int next = 0;
    for (var actor : ascending) {
      int found = indexOf(actor, next);
      next = found < 0 ? ~found : found + 1;
      if (found >= 0) {
        known.add(actor);
      }
    }
    return known;
  }

  /// Whether this counter already includes every update in `other`.
  public boolean covers(PnCounter other) {
    if (other.size() > size()) {
      return false;
    }
    int next = 0;
    for (int i = 0; i < other.size(); i++) {
      int found = indexOf(other.actors[i], next);
      if (found < 0 || !coversAt(found, other, i)) {
        return false;
      }
      next = found + 1;
    }
    return true;
  }

  /// Returns the entries with `after < replica ID <= upTo`. A null bound means unbounded.
  public PnCounter between(@Nullable ActorId after, @Nullable ActorId upTo) {
    int from = after == null ? 0 : endOf(after);
    int to = upTo == null ? size() : endOf(upTo);
    if (from == 0 && to == size()) {
      return this;
    }
    return new PnCounterBuilder(Math.max(0, to - from)).addAll(this, from, to).build();
  }

  public int size() {
    return actors.length;
  }

  public boolean isEmpty() {
    return actors.length == 0;
  }

  public ActorId actorAt(int index) {
    return actors[index];
  }

  public Tally tallyAt(int index) {
    return new Tally(incrementsAt(index), decrementsAt(index));
  }

  public long incrementsAt(int index) {
    return totals.increments(index);
  }

  public long decrementsAt(int index) {
    return totals.decrements(index);
  }

  /// Visits the entries in ascending order of replica ID.
  public void forEach(BiConsumer<ActorId, Tally> action) {
    for (int i = 0; i < size(); i++) {
      action.accept(actors[i], tallyAt(i));
    }
  }

  @Override
  public BigInteger value() {
    var known = value;
    if (known == null) {
      known = exactSum(-1);
      value = known;
    }
    return known;
  }

  @Override
  public BigInteger version() {
    var known = version;
    if (known == null) {
      known = exactSum(1);
      version = known;
    }
    return known;
  }

  @Override
  public StateHash hash() {
    var known = hash;
    if (known == null) {
      known = StateHash.of(this);
      hash = known;
    }
    return known;
  }

  @Override
  public PnCounter history() {
    return this;
  }

  @Override
  public Rule rule() {
    return Rule.PN;
  }

  @Override
  public boolean equals(@Nullable Object object) {
    return object == this
        || (object instanceof PnCounter other
            && totals.contentEquals(other.totals)
            && Arrays.equals(actors, other.actors));
  }

  @Override
  public int hashCode() {
    return Long.hashCode(hash().low());
  }

  /// Returns the state in the format `{n1#a1: +3 -0, n2#b2: +0 -1}`.
  @Override
  public String toString() {
    var text = new StringBuilder("{");
    forEach((actor, tally) ->
        text.append(text.length() > 1 ? ", " : "")
            .append(actor)
            .append(": +" + tally.increments() + " -" + tally.decrements()));
    return text.append('}').toString();
  }

  /// Estimates the memory used by the entries, excluding the shared replica IDs.
  public int bytes() {
    return size() * (Integer.BYTES + 2 * width());
  }

  int width() {
    return totals.width();
  }

  @SuppressWarnings("ReferenceEquality") // a shared array needs no copy
  void copyTo(int from, int to, ActorId[] actorsOut, Totals totalsOut, int target) {
    if (actorsOut != actors) {
      System.arraycopy(actors, from, actorsOut, target, to - from);
    }
    totalsOut.setAll(target, totals, from, to);
  }

  private boolean coversAt(int index, PnCounter other, int otherIndex) {
    return incrementsAt(index) >= other.incrementsAt(otherIndex)
        && decrementsAt(index) >= other.decrementsAt(otherIndex);
  }

  private int countMissing(PnCounter other) {
    int missing = 0;
    int next = 0;
    for (ActorId actor : other.actors) {
      int found = indexOf(actor, next);
      missing += found < 0 ? 1 : 0;
      next = found < 0 ? ~found : found + 1;
    }
    return missing;
  }

  private int indexOf(ActorId actor, int from) {
    return actor.search(actors, from);
  }

  /// Returns the index of the first replica ID greater than `actor`.
  private int endOf(ActorId actor) {
    int found = indexOf(actor, 0);
    return found < 0 ? ~found : found + 1;
  }

  private static long sumWithinLimit(ActorId actor, String what, long now, long more) {
    if (more > Tally.MAX - now) {
      throw new CounterLimitException(Detail.of("operation.entry", more, actor.name(), now, what));
    }
    return now + more;
  }

  /// Returns the sum of `increments + sign * decrements` over all entries. The upper and lower 32
  /// bits are summed separately, so neither sum can overflow a long.
  private BigInteger exactSum(int sign) {
    long upper = 0;
    long lower = 0;
    for (int i = 0; i < size(); i++) {
      long up = incrementsAt(i);
      long down = decrementsAt(i);
      upper += (up >>> 32) + sign * (down >>> 32);
      lower += (up & 0xffff_ffffL) + sign * (down & 0xffff_ffffL);
    }
    return BigInteger.valueOf(upper).shiftLeft(32).add(BigInteger.valueOf(lower));
  }
}
