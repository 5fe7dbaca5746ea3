package hearsay.engine.node;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CounterLimitException;
import hearsay.engine.crdt.CounterState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The write path for local operations. A node without a log applies operations immediately. A node
/// with a log makes an operation durable before applying, sending or acknowledging it, so no peer
/// sees an operation that a crash could undo.
///
/// While a log record is being written, an incoming message can replace a versioned counter's state
/// or change the node's replica ID. The record is then stale, so the node recomputes the
/// operation's result and writes a new record.
final class LocalOperations {
  /// Maximum log writes per batch, so that incoming messages cannot force rewrites forever.
  static final int MAX_TRIES = 8;

  private final Replication replication;
  private final Outbox outbox;
  private final boolean isLogged;
  private @Nullable PendingWrite pending;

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
  }

  boolean isPersisting() {
    return pending != null;
  }

  void operate(Event.Operate operation, long nowNanos) {
    require(!isPersisting(), "operations are not allowed during a log write");
    try {
      if (isLogged && !operation.isEmpty()) {
        startWrite(operation, replication.outcome(operation), 1);
      } else {
        replication.apply(operation, nowNanos);
      }
    } catch (CounterLimitException e) {
      outbox.refuse(operation, e.reason());
    }
  }

  void persisted(long nowNanos) {
    var write = finishWrite();
    var operation = write.operation();
    try {
      var outcome = replication.outcome(operation);
      if (outcome.equals(write.result())) {
        replication.apply(operation, nowNanos);
      } else if (write.tries() < MAX_TRIES) {
        startWrite(operation, outcome, write.tries() + 1);
      } else {
        outbox.reportUnknown(operation, Detail.of("operation.changed", MAX_TRIES));
      }
    } catch (CounterLimitException e) {
      outbox.reportUnknown(operation, Detail.of("operation.overtaken", e.reason()));
    }
  }

  void failed(Detail reason, boolean isUnknown) {
    var write = finishWrite();
    if (isUnknown || write.hasStaleRecord()) {
      outbox.reportUnknown(write.operation(), reason);
    } else {
      outbox.refuse(write.operation(), reason);
    }
  }

  private void startWrite(Event.Operate operation, CounterState result, int tries) {
    pending = new PendingWrite(operation, result, tries);
    outbox.persist(replication.actor(), result);
  }

  private PendingWrite finishWrite() {
    require(isPersisting(), "no log write is pending");
    var ended = Objects.requireNonNull(pending);
    pending = null;
    return ended;
  }
}
