package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.node.Event;
import hearsay.engine.wal.Log;
import hearsay.engine.wal.LogContent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The asynchronous writer of a node's log. The node's event loop must never wait for the disk,
/// because the loop may run on a selector thread shared with other nodes.
///
/// Writes run on a virtual thread that exists only while writes are pending. This writer thread
/// delivers each result by running the node's event loop itself, so consecutive writes need no
/// thread switch.
///
/// At most one commit is pending. Updates from peers are added to the next commit, or written alone
/// after [#REMOTE_DELAY_NANOS]. Only [#close] and [#abandon] may be called outside the event loop.
final class LogWriter {
  /// The delay before updates from peers are logged. Other nodes also hold these updates, so they
  /// need not be made durable immediately.
  static final long REMOTE_DELAY_NANOS = 1_000_000_000L;

  /// The write delay under `InjectedBug.EARLY_ACK`. It gives the user time to crash the node first.
  static final long EARLY_ACK_DELAY_NANOS = 5_000_000_000L;

  /// Maximum wait for the disk at shutdown. Even a slow write normally takes under a second.
  static final long CLOSE_TIMEOUT_NANOS = 2_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

  /// Callbacks to the node, all of which run on the writer thread except for [#flushDue].
  interface Owner {
    void commitFinished(Event answer);

    /// Reports that a record has become durable. Called before [#commitFinished].
    void logged(ActorId actor, CounterState changed);

    void failed(Throwable cause);

    /// Asks the node to call [LogWriter#flush]. Runs on the clock's thread.
    void flushDue();
  }

  /// A pending write. `commit` is the result of local operations, or null if there are none.
  private record Task(ActorId actor, @Nullable CounterState commit, ReplicaState state) {}

  private final @Nullable Log log;
  private final Clock clock;
  private final long delayNanos;
  private final Owner owner;
  private final SerialLoop loop;
  private final AtomicReference<@Nullable Task> next = new AtomicReference<>();
  private final AtomicReference<@Nullable Runnable> closeAction = new AtomicReference<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /// Tracks what the log already contains; confined to the writer thread.
  private final LogContent content;

  // The replica ID of the last submitted write; modified only by the node's event loop.
  private ActorId submittedActor;
  private ReplicaState submittedState;
  private Clock.@Nullable Timer flushTimer;

  /// Whether the last write failed, in which case updates from peers may be missing from the log.
  /// Set only by the writer thread.
  private volatile boolean isBehind;

  /// Creates a writer for a log that already contains `actor` and `state`.
  ///
  /// @param log the log, or null if the node has none
  /// @param clock a real-time clock that is independent of the node's clock
  /// @param delayNanos the delay before writing changes that are not part of a commit
  /// @param starter runs a task on a thread that may block
  LogWriter(
      @Nullable Log log,
      ActorId actor,
      ReplicaState state,
      Clock clock,
      long delayNanos,
      Owner owner,
      Consumer<Runnable> starter) {
    this.loop = new SerialLoop(clock.scheduler(), this::writeOne, starter);
    this.log = log;
    this.clock = clock;
    this.delayNanos = delayNanos;
    this.owner = owner;
    this.content = new LogContent(actor, state);
    this.submittedActor = actor;
    this.submittedState = state;
  }

  /// Writes the result of local operations, then calls [Owner#commitFinished].
  void commit(ActorId actor, CounterState commit, ReplicaState state) {
    submit(new Task(actor, commit, state));
  }

  /// Writes any unlogged remote updates. Must not be called while a commit is pending.
  void flush(ActorId actor, ReplicaState state) {
    submit(new Task(actor, null, state));
  }

  /// Schedules a write of unlogged changes. If the replica ID has changed, the write is not
  /// delayed.
  void scheduleFlush(ActorId actor, ReplicaState state) {
    if (log == null) {
      return;
    }
    if (!actor.equals(submittedActor)) {
      flush(actor, state);
    } else if (flushTimer == null && (!state.equals(submittedState) || isBehind)) {
      flushTimer = clock.at(clock.nowNanos() + delayNanos, owner::flushDue);
    }
  }

  /// Waits until no write is pending, and returns false on timeout. Thread-safe.
  boolean awaitIdle(long limitNanos) {
    return loop.awaitIdle(limitNanos);
  }

  void cancelTimer() {
    if (flushTimer != null) {
      flushTimer.cancel();
      flushTimer = null;
    }
  }

  /// Writes a final snapshot and closes the log, waiting at most [#CLOSE_TIMEOUT_NANOS].
  void close(ActorId actor, ReplicaState state) {
    if (log != null) {
      end(() -> log.close(actor, state.asCounter()));
    }
  }

  /// Closes the log once any write in progress has finished. Waits at most [#CLOSE_TIMEOUT_NANOS].
  void abandon() {
    if (log != null) {
      end(log::abandon);
    }
  }

  private void submit(Task task) {
    submittedActor = task.actor();
    submittedState = task.state();
    // Replacing a queued task is safe, because the new state includes its updates.
    next.set(task);
    loop.run();
  }

  private void end(Runnable ending) {
    if (closeAction.compareAndSet(null, ending)) {
      loop.run();
    }
    if (loop.isOwnedByThisThread()) {
      return;
    }
    var isInTime =
        ended
            .thenApply(done -> true)
            .completeOnTimeout(false, CLOSE_TIMEOUT_NANOS, TimeUnit.NANOSECONDS)
            .join();
    if (!isInTime) {
      LOG.warn(
          "{}: the disk is not responding; the log will be closed once it does",
          submittedActor.name());
    }
  }

  /// Performs one pending write or closes the log. Returns whether more work may be queued.
  private boolean writeOne() {
    var ending = closeAction.get();
    if (ending != null) {
      finish(ending);
      return false;
    }
    var task = next.getAndSet(null);
    if (task != null) {
      try {
        write(task);
      } catch (RuntimeException | Error broken) {
        owner.failed(broken);
      }
    }
    return task != null;
  }

  private void finish(Runnable ending) {
    if (!ended.isDone()) {
      try {
        ending.run();
      } catch (RuntimeException | Error broken) {
        LOG.error("a log could not be closed", broken);
      }
      ended.complete(null);
    }
  }

  private void write(Task task) {
    if (log == null) {
      return;
    }
    var commit = task.commit();
    var changed =
        commit == null
            ? content.remoteRecord(task.actor(), task.state())
            : content.commitRecord(task.actor(), commit, task.state());
    if (changed == null) {
      isBehind = false;
      return;
    }
    var answer =
        switch (log.append(task.actor(), changed)) {
          case Log.Appended.Durable _ -> durable(task, changed);
          case Log.Appended.NotWritten result when result.equals(Log.Appended.NotWritten.CLOSED) ->
              failed(Detail.of("log.closed"), false);
          case Log.Appended.NotWritten(var reason) -> failed(Detail.literal(reason), false);
          case Log.Appended.Unknown(var reason) -> failed(Detail.literal(reason), true);
        };
    if (commit != null) {
      owner.commitFinished(answer);
    }
  }

  private Event durable(Task task, CounterState changed) {
    content.written(task.actor(), task.commit(), task.state());
    owner.logged(task.actor(), changed);
    isBehind = false;
    return new Event.Persisted();
  }

  private Event failed(Detail reason, boolean isUnknown) {
    if (!isBehind) {
      LOG.warn("{} can't write its log: {}", submittedActor.name(), reason);
    }
    isBehind = true;
    return new Event.PersistFailed(reason, isUnknown);
  }
}
