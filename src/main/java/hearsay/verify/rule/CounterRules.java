package hearsay.verify.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.rule.MergeRule;
import java.math.BigInteger;
import java.util.Optional;

/// The built-in counters as merge rules, so that stories can be played on them too.
final class CounterRules {
  private CounterRules() {}

  static Subject<PnCounter> pn() {
    return new CachedRule<>(new Pn(), Value.Total::new, Meaning.COUNTER, StateText::of) {
      @Override
      public Optional<PnCounter> ownEntry(PnCounter state, ActorId replica) {
        return Optional.of(PnCounter.of(replica, state.tally(replica)));
      }
    };
  }

  record Pn() implements MergeRule<PnCounter, BigInteger> {
    @Override
    public PnCounter empty() {
      return PnCounter.empty();
    }

    @Override
    public PnCounter apply(PnCounter state, Update update) {
      var tally = update.operation().tally();
      return state.plus(update.replica(), tally.increments(), tally.decrements());
    }

    @Override
    public PnCounter merge(PnCounter own, PnCounter other) {
      return own.merge(other);
    }

    @Override
    public BigInteger value(PnCounter state) {
      return state.value();
    }
  }

  record Versioned() implements MergeRule<VersionedCounter, BigInteger> {
    @Override
    public VersionedCounter empty() {
      return VersionedCounter.ZERO;
    }

    /// Like a node, this makes one version for each unit of the amount.
    @Override
    public VersionedCounter apply(VersionedCounter state, Update update) {
      var tally = update.operation().tally();
      var next = state;
      for (long i = 0; i < tally.increments() + tally.decrements(); i++) {
        next = tally.increments() > 0 ? next.increment() : next.decrement();
      }
      return next;
    }

    @Override
    public VersionedCounter merge(VersionedCounter own, VersionedCounter other) {
      return own.adopts(other) ? other : own;
    }

    @Override
    public BigInteger value(VersionedCounter state) {
      return state.value();
    }
  }
}
