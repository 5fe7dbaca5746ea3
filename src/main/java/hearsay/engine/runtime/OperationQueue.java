package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeObservation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The queue of local operations. They wait here once they have passed through the [Mailbox], so
/// that messages and timers are handled while operations wait for the disk. Confined to the node's
/// event loop, except for [#put], [#isIdle] and [#finish].
///
/// Queued PN-counter operations form a batch that shares one event, log record and fsync (group
/// commit; DeWitt et al. 1984, section 5.2). An operation that would overflow the counter is left
/// out of the batch, so that the other operations are not refused with it.
final class OperationQueue {
  /// Maximum increments or decrements per request to a versioned counter (about 10 ms of work).
  static final int MAX_VERSIONED_OPERATIONS = 10_000;

  /// The maximum batch size. Without a limit, a steady stream of operations could keep extending a
  /// batch and delay its first operation indefinitely.
  static final int MAX_BATCH = 65_536;

  /// The maximum queue length (about 50 MB). Without a limit, retries from HTTP clients would keep
  /// growing the queue while the disk hangs.
  static final int MAX_WAITING = 4 * MAX_BATCH;

  static final Detail QUEUE_FULL = Detail.of("operation.waiting");

  private static final long FINISH_CHECK_NANOS = 20_000;

  private final Rule rule;
  private final EffectExecutor executor;
  private final Mailbox mailbox;

  private final Queue<QueuedOperation> waiting = new ArrayDeque<>(1);

  /// The number of operations in [#waiting] or still in the mailbox.
  private final AtomicInteger waitingCount = new AtomicInteger();

  private volatile @Nullable OperationBatch activeBatch;
  private volatile boolean isClosing;

  OperationQueue(Rule rule, EffectExecutor executor, Mailbox mailbox) {
    this.rule = rule;
    this.executor = executor;
    this.mailbox = mailbox;
  }

  /// Queues an operation, or refuses it if the queue is full. Returns whether the caller must run
  /// the node's event loop.
  boolean put(QueuedOperation operation) {
    if (!reserve(operation)) {
      return false;
    }
    mailbox.offer(new MailboxItem.Request(() -> waiting.add(operation)));
    return activeBatch == null;
  }

  /// Like [#put], for the operation of a quorum call that has already passed through the mailbox.
  void putAdmitted(QueuedOperation operation) {
    if (reserve(operation)) {
      waiting.add(operation);
    }
  }

  private boolean reserve(QueuedOperation operation) {
    if (waitingCount.incrementAndGet() > MAX_WAITING) {
      waitingCount.decrementAndGet();
      operation.answer().complete(new Outcome.Refused(Outcome.Cause.QUEUE_FULL, QUEUE_FULL));
      return false;
    }
    return true;
  }

  private @Nullable QueuedOperation take() {
    var next = waiting.poll();
    if (next != null) {
      waitingCount.decrementAndGet();
    }
    return next;
  }

  boolean isIdle() {
    return activeBatch == null && waitingCount.get() == 0;
  }

  /// Prevents new batches from starting and waits for the current batch to complete. Returns false
  /// on timeout.
  boolean finish(long limitNanos) {
    isClosing = true;
    var deadline = System.nanoTime() + limitNanos;
    while (activeBatch != null && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(FINISH_CHECK_NANOS);
    }
    return activeBatch == null;
  }

  /// Starts the next batch unless a batch is in progress. Returns whether a new batch started.
  boolean begin() {
    if (activeBatch != null || isClosing) {
      return false;
    }
    var first = take();
    if (first == null) {
      return false;
    }
    if (!rule.isStateBasedCounter()) {
      applyAlone(first);
    } else if (rule.type().hasHistory()) {
      start(batch(first));
    } else {
      startSeries(first);
    }
    return true;
  }

  /// Passes on the result of a log write and continues the current batch. There may be no batch,
  /// because a replica also writes its log before it answers a quorum request.
  void resume(Event answer) {
    var current = activeBatch;
    if (current == null) {
      executor.step(answer, null);
    } else {
      advance(current, answer);
    }
  }

  /// Completes the current batch with an unknown outcome and refuses all queued operations.
  void discard(Detail reason) {
    var current = activeBatch;
    activeBatch = null;
    if (current != null) {
      var event = current.event();
      var doubt = Detail.of("operation.during", reason);
      executor.publish(
          new NodeObservation.OperationsInDoubt(event.increments(), event.decrements(), doubt));
      var _ = current.take(new Outcome.Unknown(doubt));
    }
    for (var next = take(); next != null; next = take()) {
      refuse(next, Outcome.Cause.STOP, reason);
    }
  }

  private void refuse(QueuedOperation operation, Outcome.Cause cause, Detail reason) {
    var update = operation.update();
    executor.publish(
        new NodeObservation.OperationsRefused(
            operation.increments(),
            operation.decrements(),
            reason,
            update != null && update.operation() instanceof Operation.OnCart edit ? edit : null));
    operation.answer().complete(new Outcome.Refused(cause, reason));
  }

  /// Applies an update in one step. Without a log, there is nothing to wait for.
  private void applyAlone(QueuedOperation operation) {
    try {
      var outcome = executor.step(Objects.requireNonNull(operation.update()), null);
      operation.answer().complete(Objects.requireNonNull(outcome));
    } catch (RuntimeException | Error broken) {
      operation.answer().completeExceptionally(broken);
      throw broken;
    }
  }

  private void start(OperationBatch next) {
    activeBatch = next;
    advance(next, next.event());
  }

  /// Steps the `NodeCore` until the batch completes or has to wait for the disk.
  private void advance(OperationBatch current, Event first) {
    try {
      var outcome = executor.step(first, null);
      while (outcome != null) {
        if (!current.take(outcome)) {
          activeBatch = null;
          return;
        }
        outcome = executor.step(current.event(), null);
      }
    } catch (RuntimeException | Error broken) {
      activeBatch = null;
      current.fail(broken);
      throw broken;
    }
  }

  private OperationBatch batch(QueuedOperation first) {
    var own = ownTally();
    var batch = new ArrayList<>(List.of(first));
    var increments = first.increments();
    var decrements = first.decrements();
    for (var next = waiting.peek();
        next != null
            && batch.size() < MAX_BATCH
            && next.increments() <= headroom(own.increments(), increments)
            && next.decrements() <= headroom(own.decrements(), decrements);
        next = waiting.peek()) {
      take();
      batch.add(next);
      increments += next.increments();
      decrements += next.decrements();
    }
    return new OperationBatch.Batch(batch, new Event.Operate(increments, decrements));
  }

  private static long headroom(long own, long batched) {
    return Tally.MAX - own - Math.min(batched, Tally.MAX);
  }

  private Tally ownTally() {
    return executor.state().history().tally(executor.actor());
  }

  private void startSeries(QueuedOperation operation) {
    if (operation.increments() > MAX_VERSIONED_OPERATIONS
        || operation.decrements() > MAX_VERSIONED_OPERATIONS) {
      refuse(
          operation, Outcome.Cause.COUNTER, Detail.of("operation.part0", MAX_VERSIONED_OPERATIONS));
    } else if (operation.increments() == 0 && operation.decrements() == 0) {
      operation.answer().complete(new Outcome.Acknowledged(executor.state()));
    } else {
      start(new OperationBatch.Series(operation));
    }
  }
}
