package hearsay.verify.simulation;

import hearsay.base.text.Language;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.Effect;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.PnOperations;
import java.math.BigInteger;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Independent model of a simulated cluster, against which each state change is checked.
final class InvariantChecker {
  static final class ViolationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    final Invariant invariant;

    ViolationException(Invariant invariant, String text) {
      super(text, null, false, false);
      this.invariant = invariant;
    }
  }

  /// The expected operation totals for one replica ID.
  private static final class Account {
    Tally acknowledged = Tally.ZERO;

    /// The operations that peers may have received. A durable node's operations are included once
    /// they are persisted. Other nodes' operations are included once they are applied.
    Tally published = Tally.ZERO;

    Tally submitted = Tally.ZERO;

    /// Acknowledged operations that the node has lost but its peers still store.
    Tally forgotten = Tally.ZERO;

    /// Whether a fault may have destroyed every copy of some operations.
    boolean mayBeLost;
  }

  private static final int MAX_QUOTED = 6;

  private final TreeMap<ActorId, Account> accounts = new TreeMap<>();

  private final boolean isEnforced;

  /// The number of operations requested so far. A versioned counter's version cannot exceed it.
  private long operations;

  InvariantChecker(boolean isEnforced) {
    this.isEnforced = isEnforced;
  }

  void check(Invariant invariant, boolean holds, String text, Object... parts) {
    if (isEnforced && !holds) {
      throw new ViolationException(
          invariant, text.formatted(Stream.of(parts).map(InvariantChecker::printable).toArray()));
    }
  }

  /// Checks that no entry decreased from `before` to `after`, and reports the first that did.
  ///
  /// @param text a format that takes the node, the old entry, its replica ID and the new entry
  private void checkCovered(
      Invariant invariant, PnCounter before, PnCounter after, String text, String who) {
    if (!after.covers(before)) {
      var actor = before.deltaSince(after).actorAt(0);
      check(invariant, false, text, who, before.tally(actor), actor, after.tally(actor));
    }
  }

  static Object printable(Object part) {
    return switch (part) {
      case Tally tally -> Language.inEnglish(() -> NodeNames.signed(tally));
      case PnCounter state when state.size() > MAX_QUOTED ->
          "%s in %d entries".formatted(state.value(), state.size());
      default -> part;
    };
  }

  private Account account(ActorId actor) {
    return accounts.computeIfAbsent(actor, name -> new Account());
  }

  /// Records the entries that the initial state contains for nodes that no longer exist.
  void addHistoricalActors(PnCounter historicalActors) {
    historicalActors.forEach((actor, tally) -> {
      account(actor).published = tally;
      account(actor).mayBeLost = true;
    });
  }

  /// Records acknowledged operations. `isLogged` is true if [#durable] has already added them to
  /// the `published` total.
  void acknowledged(ActorId actor, Tally more, boolean isLogged) {
    var account = account(actor);
    account.acknowledged = PnOperations.plus(account.acknowledged, more);
    if (!isLogged) {
      account.published = PnOperations.plus(account.published, more);
      account.submitted = account.submitted.max(account.published);
    }
  }

  void requested(Tally more) {
    operations += more.increments() + more.decrements();
  }

  void promised(ActorId actor, CounterState state) {
    var account = account(actor);
    account.submitted = account.submitted.max(state.history().tally(actor));
  }

  void durable(ActorId actor, CounterState state) {
    var account = account(actor);
    account.published = account.published.max(state.history().tally(actor));
  }

  /// Records a node's change of replica ID and checks the operations carried over to the new ID.
  void renewed(ActorId before, ActorId after, CounterState state) {
    var moved = state.history().tally(after);
    var old = account(before);
    old.mayBeLost = true;
    check(
        Invariant.HONESTY,
        old.published.covers(moved),
        "%s carried over %s, more than %s had applied",
        after,
        moved,
        before);
    var account = account(after);
    account.published = moved;
    account.submitted = moved;
    account.acknowledged = moved;
  }

  /// Records that a node restarted with an empty state but kept its replica ID.
  void restartedWithAmnesia(ActorId actor, PnCounter others) {
    var account = account(actor);
    account.acknowledged = others.tally(actor);
    account.forgotten = account.acknowledged;
    account.mayBeLost = false;
  }

  /// Records that a node lost its state. Operations that no other node stored are lost as well.
  void stateLost(String node) {
    accounts.forEach((actor, account) -> {
      account.mayBeLost |= actor.name().equals(node);
      account.acknowledged =
          new Tally(
              account.acknowledged.increments() - account.forgotten.increments(),
              account.acknowledged.decrements() - account.forgotten.decrements());
      account.forgotten = Tally.ZERO;
    });
  }

  void checkRecovered(String node, CounterState state) {
    var entries = Counters.entries(state);
    if (entries != null) {
      accounts.forEach((actor, account) -> {
        if (actor.name().equals(node)) {
          checkRecovered(actor, account, entries.tally(actor));
        }
      });
    }
  }

  private void checkRecovered(ActorId actor, Account account, Tally found) {
    check(
        Invariant.HONESTY,
        account.submitted.covers(found),
        "the log of %s contains %s, but at most %s was written",
        actor,
        found,
        account.submitted);
    check(
        Invariant.DURABILITY,
        account.mayBeLost || found.covers(account.acknowledged),
        "the log of %s contains %s, but %s was acknowledged",
        actor,
        found,
        account.acknowledged);
    account.published = account.published.max(found);
  }

  /// Checks that a node restarting with the same replica ID recovered all acknowledged operations.
  /// Otherwise, a peer's higher totals would overwrite the node's new operations in a merge.
  void checkResumed(ActorId actor, CounterState state) {
    var entries = Counters.entries(state);
    if (entries != null) {
      var acknowledged = account(actor).acknowledged;
      check(
          Invariant.DURABILITY,
          entries.tally(actor).covers(acknowledged),
          "%s resumes with %s, but %s was acknowledged",
          actor,
          entries.tally(actor),
          acknowledged);
    }
  }

  /// Checks that a merge did not change the node's own entry, unless the node took a new replica
  /// ID.
  void checkMerge(ActorId actor, CounterState before, CounterState after) {
    var then = before.history().tally(actor);
    var now = after.history().tally(actor);
    check(
        Invariant.HONESTY,
        now.equals(then),
        "%s receives %s for its own entry, has only %s, and keeps its replica ID",
        actor,
        now,
        then);
  }

  void checkEffectOrder(List<Effect> checkEffectOrder) {
    int turn = 0;
    for (var effect : checkEffectOrder) {
      int next =
          switch (effect) {
            case Effect.Persist _ -> 0;
            case Effect.Publish _ -> 1;
            case Effect.Send _,
                Effect.Disconnect _,
                Effect.Acknowledge _,
                Effect.Refuse _,
                Effect.ReportUnknown _ ->
                2;
          };
      check(Invariant.ORDER, next >= turn, "%s is out of order", effect);
      turn = next;
    }
  }

  void checkChange(String node, CounterState before, CounterState after) {
    switch (after) {
      case PnCounter now -> checkChange(node, before.history(), now);
      case VersionedCounter now -> {
        check(
            Invariant.MEMORY,
            Counters.isAdopted(before, now),
            "%s went from %s to %s",
            node,
            before,
            now);
        check(
            Invariant.HONESTY,
            now.version().longValue() <= operations,
            "%s has %s after only %d updates",
            node,
            now,
            operations);
      }
      case CustomCounterState _ -> throw Feature.SIMULATOR.refused();
    }
  }

  private void checkChange(String node, PnCounter before, PnCounter after) {
    checkCovered(Invariant.MEMORY, before, after, "%s had %s from %s, but now has %s", node);
    var delta = after.deltaSince(before);
    for (int i = 0; i < delta.size(); i++) {
      var account = accounts.get(delta.actorAt(i));
      check(
          Invariant.HONESTY,
          account != null && account.published.covers(delta.tallyAt(i)),
          "%s has %s from %s, which has applied only %s",
          node,
          delta.tallyAt(i),
          delta.actorAt(i),
          account == null ? "nothing" : account.published);
    }
    long sum = 0;
    for (int i = 0; i < after.size(); i++) {
      sum += after.incrementsAt(i) - after.decrementsAt(i);
    }
    check(
        Invariant.SUM,
        after.value().equals(BigInteger.valueOf(sum)),
        "%s shows %s",
        node,
        after.value());
  }

  void checkPeerCount(String node, int peers, int addresses) {
    check(Invariant.BOUNDS, peers <= addresses, "%s has %d peers", node, peers);
  }

  /// Checks the converged state against the model.
  ///
  /// @param known the merged state of all replicas at the time when the faults were healed
  /// @return the number of acknowledged operations that survived on no node
  long checkTotal(PnCounter known, PnCounter agreed) {
    checkCovered(
        Invariant.TOTAL,
        known,
        agreed,
        "%s had %s from %s, but the nodes converged on %s",
        "a node");
    long lost = 0;
    for (var entry : accounts.entrySet()) {
      var account = entry.getValue();
      var found = agreed.tally(entry.getKey());
      check(
          Invariant.TOTAL,
          account.mayBeLost || found.covers(account.acknowledged),
          "the nodes converged on %s for %s, which acknowledged %s",
          found,
          entry.getKey(),
          account.acknowledged);
      lost +=
          Math.max(0, account.acknowledged.increments() - found.increments())
              + Math.max(0, account.acknowledged.decrements() - found.decrements());
    }
    return lost;
  }
}
