package hearsay.engine.node;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterLimitException;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The write path for local operations. A node without a log applies operations immediately. A node
/// with a log makes an operation durable before applying, sending or acknowledging it, so no peer
/// sees an operation that a crash could undo.
///
/// While a log record is being written, an incoming message can replace a versioned counter's state
/// or change the node's replica ID. The record is then stale, so the node recomputes the
/// operation's result and writes a new record.
///
/// Each log write also stores the updates received from peers. [#sync] starts a write for these
/// alone, and an operation that arrives in the meantime waits for it.
final class LocalOperations {
  /// Maximum log writes per batch, so that incoming messages cannot force rewrites forever.
  static final int MAX_TRIES = 8;

  /// A writer's next operation is expected within this fraction of the last log write's duration.
  private static final int FOLLOW_UP_DIVISOR = 8;

  private final Replication replication;
  private final Outbox outbox;
  private final boolean isLogged;
  private @Nullable PendingWrite pending;
  private boolean isSyncing;
  private Event.@Nullable Operate deferred;
  private ActorId lastWriter;
  private long writeStartNanos;
  private long nextOperationNanos = Long.MIN_VALUE;

  /// The state when the latest log write began.
  private ReplicaState submitted;

  // The disk holds the merge of these two, which is computed only when a quorum needs it.
  private ReplicaState durable;
  private CounterState durableCommit = PnCounter.empty();

  /// A log write in progress. `tries` is the number of attempts so far, including this one.
  private record PendingWrite(Event.Operate operation, CounterState result, int tries) {
    boolean hasStaleRecord() {
      return tries > 1;
    }
  }

  LocalOperations(Replication replication, Outbox outbox, boolean isLogged) {
    this.replication = replication;
    this.outbox = outbox;
    this.isLogged = isLogged;
    this.lastWriter = replication.actor();
    this.submitted = replication.state();
    this.durable = submitted;
  }

  boolean isPersisting() {
    return pending != null || isSyncing;
  }

  /// Returns the part of a PN-counter that is known to be on disk, or all of it without a log.
  PnCounter durableState() {
    if (!isLogged) {
      return replication.state().history();
    }
    durable = durable.history().merge(durableCommit.history());
    return durable.history();
  }

  /// Returns the PN-counter entries that hold the latest local operation. There can be two if the
  /// node has taken a new replica ID since.
  PnCounter ownEntries() {
    var state = replication.state().history();
    return state.only(List.of(lastWriter)).merge(state.only(List.of(replication.actor())));
  }

  /// Returns until when a writer is likely to follow up its last operation. A [#sync] before then
  /// would make that operation wait for a whole log write, instead of sharing one with it.
  long nextOperationNanos() {
    return nextOperationNanos;
  }

  /// Starts writing the current PN-counter to the log, unless a write is already pending.
  void sync() {
    if (!isPersisting()) {
      isSyncing = true;
      persist(replication.state().history().only(List.of(replication.actor())));
    }
  }

  void operate(Event.Operate operation, long nowNanos) {
    require(pending == null && deferred == null, "operations are not allowed during a log write");
    if (isSyncing) {
      deferred = operation;
      return;
    }
    try {
      if (isLogged && !operation.isEmpty()) {
        writeStartNanos = nowNanos;
        startWrite(operation, replication.outcome(operation), 1);
      } else {
        apply(operation, nowNanos);
      }
    } catch (CounterLimitException e) {
      outbox.refuse(operation, e.reason());
    }
  }

  void persisted(long nowNanos) {
    durable = submitted;
    if (isSyncing) {
      finishSync(nowNanos);
      return;
    }
    var write = finishWrite();
    var operation = write.operation();
    try {
      var outcome = replication.outcome(operation);
      if (outcome.equals(write.result())) {
        durableCommit = outcome;
        nextOperationNanos = nowNanos + (nowNanos - writeStartNanos) / FOLLOW_UP_DIVISOR;
        apply(operation, nowNanos);
      } else if (write.tries() < MAX_TRIES) {
        startWrite(operation, outcome, write.tries() + 1);
      } else {
        outbox.reportUnknown(operation, Detail.of("operation.changed", MAX_TRIES));
      }
    } catch (CounterLimitException e) {
      outbox.reportUnknown(operation, Detail.of("operation.overtaken", e.reason()));
    }
  }

  void failed(Detail reason, boolean isUnknown, long nowNanos) {
    if (isSyncing) {
      finishSync(nowNanos);
      return;
    }
    var write = finishWrite();
    if (isUnknown || write.hasStaleRecord()) {
      outbox.reportUnknown(write.operation(), reason);
    } else {
      outbox.refuse(write.operation(), reason);
    }
  }

  private void apply(Event.Operate operation, long nowNanos) {
    replication.apply(operation, nowNanos);
    lastWriter = replication.actor();
  }

  private void startWrite(Event.Operate operation, CounterState result, int tries) {
    pending = new PendingWrite(operation, result, tries);
    persist(result);
  }

  private void persist(CounterState result) {
    submitted = replication.state();
    outbox.persist(replication.actor(), result);
  }

  private void finishSync(long nowNanos) {
    var operation = deferred;
    isSyncing = false;
    deferred = null;
    if (operation != null) {
      operate(operation, nowNanos);
    }
  }

  private PendingWrite finishWrite() {
    require(isPersisting(), "no log write is pending");
    var ended = Objects.requireNonNull(pending);
    pending = null;
    return ended;
  }
}
