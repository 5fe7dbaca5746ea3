package hearsay.engine.wal;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import org.jspecify.annotations.Nullable;

/// A tracker that remembers the logged state and computes the next log record. Not thread-safe.
///
/// If the node's replica ID changes while a commit is being written, the node never applies that
/// commit. The next record must then correct the logged counter entry of the old replica ID.
public final class LogContent {
  private ActorId actor;
  private ReplicaState state;
  private @Nullable CounterState committed;

  public LogContent(ActorId actor, ReplicaState state) {
    this.actor = actor;
    this.state = state;
  }

  /// Returns the record for a commit, including any unlogged remote updates.
  public CounterState commitRecord(
      ActorId newActor, CounterState newCommit, ReplicaState newState) {
    return switch (newCommit) {
      case PnCounter commit -> unlogged(newActor, newState.history()).merge(commit);
      case VersionedCounter commit -> commit;
      case CustomCounterState _ -> throw Feature.LOG.refused();
    };
  }

  /// Returns a record of the unlogged updates from peers, or null if the log is up to date.
  public @Nullable CounterState remoteRecord(ActorId newActor, ReplicaState newState) {
    return switch (newState) {
      case PnCounter counter -> {
        var delta = unlogged(newActor, counter);
        yield delta.isEmpty() && newActor.equals(actor) ? null : delta;
      }
      case VersionedCounter counter ->
          counter.equals(committed == null ? state : committed) ? null : counter;
      case CartState _, CustomCounterState _ -> throw Feature.LOG.refused();
    };
  }

  /// Records a successful write. `newCommit` is null if only updates from peers were written.
  public void written(ActorId newActor, @Nullable CounterState newCommit, ReplicaState newState) {
    actor = newActor;
    committed = newCommit;
    state = newState;
  }

  private PnCounter unlogged(ActorId newActor, PnCounter newState) {
    var held = state.history();
    var isSame = newActor.equals(actor);
    return newState.deltaSince(
        isSame && committed != null ? held.merge(committed.history()) : held);
  }
}
