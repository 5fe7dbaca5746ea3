package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Tally;

/// The state and faulty merge function of a node with an [InjectedBug].
///
/// @param writtenNanos time of the last update on the writer's clock, for [InjectedBug#CLOCK]
public record BuggyState(PnCounter counter, long writtenNanos) {
  /// A fake replica ID whose entry carries `writtenNanos`, because messages have no timestamp
  /// field. The fake entry has equal increments and decrements, so the counter value is unchanged.
  private static final ActorId CLOCK = new ActorId("clock", 0);

  private static final PnCounter ANY_TIME = PnCounter.of(CLOCK, new Tally(Tally.MAX, Tally.MAX));

  public static BuggyState of(PnCounter sent) {
    return new BuggyState(sent.deltaSince(ANY_TIME), sent.tally(CLOCK).increments());
  }

  PnCounter stamped() {
    return writtenNanos > 0 ? counter.plus(CLOCK, writtenNanos, writtenNanos) : counter;
  }

  /// Returns the state after a local update, with a timestamp later than any seen so far.
  public BuggyState written(PnCounter after, long nowNanos) {
    return new BuggyState(after, Math.max(nowNanos, writtenNanos + 1));
  }

  /// Merges two states, using the injected bug's merge function instead of [PnCounter#merge].
  public BuggyState merge(BuggyState other, InjectedBug bug) {
    var theirs = ActorLimit.admitted(counter, other.counter);
    var merged =
        switch (bug) {
          case ADDITION -> sum(counter, theirs);
          case SUMS -> later(theirs, theirs.version().compareTo(counter.version()));
          case CLOCK -> later(theirs, Long.compare(other.writtenNanos, writtenNanos));
          case SILENCE, NONE, EARLY_ACK, AMNESIA -> counter.merge(theirs);
        };
    return new BuggyState(merged, Math.max(writtenNanos, other.writtenNanos));
  }

  /// Returns `theirs` if `order` is positive, or the local counter if `order` is negative. If
  /// `order` is 0, returns the counter with the greater hash, so that all nodes pick the same one.
  private PnCounter later(PnCounter theirs, int order) {
    if (order == 0 && !theirs.equals(counter)) {
      return theirs.hash().toString().compareTo(counter.hash().toString()) > 0 ? theirs : counter;
    }
    return order > 0 ? theirs : counter;
  }

  private static PnCounter sum(PnCounter one, PnCounter other) {
    var all = one.merge(other);
    var sum = new PnCounterBuilder(all.size());
    all.forEach((actor, _) -> {
      var left = one.tally(actor);
      var right = other.tally(actor);
      sum.add(
          actor,
          sum(left.increments(), right.increments()),
          sum(left.decrements(), right.decrements()));
    });
    return sum.build();
  }

  private static long sum(long left, long right) {
    return left > Tally.MAX - right ? Tally.MAX : left + right;
  }
}
