package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Peer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The node's current replica ID, and the rule for replacing it.
///
/// Each counter entry is updated only by the node that owns it. If a peer holds a higher total for
/// this node's entry, this node was rolled back or started from a copied log. Merging the higher
/// total would hide this node's recent updates. The node therefore takes a new replica ID and
/// reapplies the updates that no peer is known to have. The old entry stays in the counter.
///
/// A replica ID that was created since start-up cannot have been rolled back. A higher total for
/// such an ID must be forged, so no updates are reapplied. If the ID was recovered from the log, a
/// forgery cannot be told from a rollback. The node then reapplies its acknowledged updates, which
/// may count some of them twice. This can happen only once.
final class Incarnation {
  static final Detail PAUSE_REASON = Detail.of("renewal.paused");

  /// Initial wait between replica ID changes, in sync intervals. Each new ID adds a permanent entry
  /// to all replicas, so peers must not be able to force frequent changes.
  static final int FIRST_PAUSE_INTERVALS = 10;

  /// Maximum wait between replica ID changes, in sync intervals: one hour by default.
  static final int MAX_PAUSE_INTERVALS = 18_000;

  private final RecoveredState.Kind persistence;
  private final long syncIntervalNanos;
  private final RandomGenerator random;
  private ActorId actor;

  /// The highest totals of this node's entry that were recovered from the log or received from a
  /// peer. Null if the replica ID is new.
  private @Nullable Tally confirmed;

  private long pauseNanos;
  private long renewedNanos = Peer.NEVER;

  Incarnation(NodeSettings settings, RandomGenerator random, Tally own) {
    this.persistence = settings.recovered().kind();
    this.syncIntervalNanos = settings.syncIntervalNanos();
    this.random = random;
    this.actor = settings.actor();
    this.confirmed = settings.recovered().isActorNew() ? null : own;
  }

  ActorId actor() {
    return actor;
  }

  /// Returns whether a peer's copy of this node's entry has a higher total than the local copy.
  /// Always returns false with the `AMNESIA` bug.
  boolean isContradicted(Tally own, Tally theirs) {
    return switch (persistence) {
      case NONE, LOG -> !own.covers(theirs);
      case AMNESIA, LOGGED_AMNESIA -> false;
    };
  }

  /// Records a peer's copy of this node's totals. The copy must not exceed the local totals.
  void confirm(Tally theirs) {
    if (confirmed != null) {
      confirmed = confirmed.max(theirs);
    }
  }

  boolean isPausing(long nowNanos) {
    return renewedNanos != Peer.NEVER && nowNanos - renewedNanos < pauseNanos;
  }

  PnCounter withoutOwn(PnCounter entries) {
    var others = new PnCounterBuilder(entries.size());
    entries.forEach((other, tally) -> {
      if (!other.equals(actor)) {
        others.add(other, tally.increments(), tally.decrements());
      }
    });
    return others.build();
  }

  /// Takes a new replica ID and returns the local updates that merging `theirs` would hide.
  Tally renew(Tally own, Tally theirs, long nowNanos) {
    var hidden = hidden(own, theirs);
    actor = new ActorId(actor.name(), random.nextLong());
    confirmed = null;
    pauseNanos =
        pauseNanos == 0
            ? FIRST_PAUSE_INTERVALS * syncIntervalNanos
            : Math.min(2 * pauseNanos, MAX_PAUSE_INTERVALS * syncIntervalNanos);
    renewedNanos = nowNanos;
    return hidden;
  }

  private Tally hidden(Tally own, Tally theirs) {
    if (confirmed == null) {
      return Tally.ZERO;
    }
    return new Tally(
        theirs.increments() > own.increments() ? own.increments() - confirmed.increments() : 0,
        theirs.decrements() > own.decrements() ? own.decrements() - confirmed.decrements() : 0);
  }
}
