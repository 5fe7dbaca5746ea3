package hearsay.cluster.clock;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.net.transport.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Pausable clock and scheduler for all nodes and links of a cluster. Cluster time is the time of a
/// [BackpressureClock] scaled by [Pace#rate]. Tasks are scheduled in cluster time, so a change of
/// speed also affects pending tasks. One thread runs all tasks in order of due time, which allows
/// messages to be delivered one at a time. Thread-safe.
public final class ClusterClock implements Clock, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterClock.class);

  private final Scheduler scheduler;
  private final AwakeTime awakeTime;
  private final BackpressureClock realTime;
  private final Consumer<Runnable> afterBacklog;
  private final ClusterTimeMapping time;
  private final ReentrantLock lock = new ReentrantLock();
  private final TaskQueue tasks = new TaskQueue();
  private final Scheduler.Worker worker;
  private volatile Pace pace;
  private volatile boolean isPaused;
  private volatile boolean isHolding;
  private int freezes;
  private boolean isClosed;
  private volatile @Nullable Run run;

  /// The clock thread while it runs a task, and otherwise null.
  private volatile @Nullable Thread taskThread;

  /// A backpressure check that waits until the overdue tasks have run. Confined to the clock
  /// thread.
  private @Nullable PendingProbe pendingProbe;

  private record PendingProbe(long sinceNanos, Runnable onCaughtUp) {}

  private record Run(BooleanSupplier isOver, Runnable onPaused) {}

  /// Creates and starts a clock. The `afterBacklog` callback is given a task, which it must run
  /// after all pending input has been handled. The task may run on any thread.
  public ClusterClock(Pace pace, Scheduler scheduler, Consumer<Runnable> afterBacklog) {
    this.scheduler = scheduler;
    this.pace = pace;
    this.afterBacklog = afterBacklog;
    awakeTime = new AwakeTime(scheduler::nanoTime);
    realTime = new BackpressureClock(awakeTime::nowNanos, this::afterDueTasks);
    time = new ClusterTimeMapping(realTime::nowNanos);
    time.setRate(pace.rate());
    worker = scheduler.worker("hearsay-clock", this::runNext);
    worker.wake();
  }

  @Override
  public Scheduler scheduler() {
    return scheduler;
  }

  @Override
  public long nowNanos() {
    return time.nowNanos();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // checks whether this very task is now first
  public Timer at(long atNanos, Runnable action) {
    TaskQueue.Task task;
    boolean isFirst;
    lock.lock();
    try {
      task = tasks.add(atNanos, action);
      isFirst = tasks.peek() == task;
    } finally {
      lock.unlock();
    }
    if (isFirst) {
      worker.wake(); // after unlocking, or the clock thread would wake only to wait for the lock
    }
    return () -> cancel(task);
  }

  private void cancel(TaskQueue.Task task) {
    lock.lock();
    try {
      tasks.cancel(task);
    } finally {
      lock.unlock();
    }
  }

  /// Returns the message delay in cluster time, at most 40 ms.
  public long hopClusterNanos() {
    return pace.hopClusterNanos();
  }

  /// Returns whether all deliveries must be queued because the clock is paused, frozen or stepping.
  @Override
  public boolean isPaused() {
    return isHolding;
  }

  /// Returns whether the clock has been paused by [#pause] and not yet resumed by [#resume].
  public boolean isStopped() {
    return isPaused;
  }

  public Pace pace() {
    return pace;
  }

  public void setPace(Pace newPace) {
    change(() -> pace = newPace);
  }

  /// Pauses the clock. A task may still be running; see [#awaitTask].
  ///
  /// @return false if the clock was already paused
  public boolean pause() {
    var wasRunning = new AtomicBoolean();
    change(() -> {
      wasRunning.set(!isPaused);
      isPaused = true;
      run = null;
    });
    return wasRunning.get();
  }

  /// Resumes the clock and cancels any pending [#resumeUntil] request.
  ///
  /// @param onResumed called only if the clock was paused. It runs under the clock's lock before
  ///   time advances
  public void resume(Runnable onResumed) {
    change(() -> {
      if (isPaused) {
        onResumed.run();
      }
      isPaused = false;
      run = null;
    });
  }

  /// Runs the clock until `isOver` returns true, then pauses it and calls `onPaused`. `isOver` is
  /// tested after each task. Both callbacks run on the clock thread. `onPaused` is not called if
  /// another caller pauses or resumes the clock first.
  public void resumeUntil(BooleanSupplier isOver, Runnable onPaused) {
    change(() -> {
      isPaused = false;
      run = new Run(isOver, onPaused);
    });
  }

  /// Tests the condition passed to [#resumeUntil] again, in case a command has made it true.
  public void recheckStopCondition() {
    if (run != null) {
      var _ = at(nowNanos(), () -> {});
    }
  }

  /// Stops time without marking the clock as paused. [#unfreeze] undoes this call. Calls may nest.
  public void freeze() {
    change(() -> freezes++);
  }

  public void unfreeze() {
    change(() -> freezes--);
  }

  /// Moves the clock forward to `nanos`, even if it is paused. An earlier time changes nothing.
  public void advanceTo(long nanos) {
    change(() -> time.advanceTo(nanos));
  }

  public void advanceOneNano() {
    change(() -> time.advanceTo(time.nowNanos() + 1));
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      isHolding = isPaused || freezes > 0 || run != null;
      time.setRate(isPaused || freezes > 0 ? 0 : pace.rate());
    } finally {
      lock.unlock();
    }
    worker.wake();
  }

  private void wake() {
    change(() -> {});
  }

  /// Waits for the running task of a paused or frozen clock to finish. Returns false on timeout or
  /// interrupt. A task does not wait for itself.
  public boolean awaitTask(long limitNanos) {
    return Thread.currentThread() == taskThread
        || scheduler.await(() -> taskThread == null, Duration.ofNanos(limitNanos));
  }

  /// Runs the next task if it is due. Returns the real time for which the clock thread may rest.
  private long runNext() {
    TaskQueue.Task next;
    lock.lock();
    try {
      awakeTime.beat();
      next = tasks.peek();
      forwardProbe(next);
      if (next == null) {
        return AwakeTime.BEAT_NANOS;
      } else if (isPaused || freezes > 0 || isClosed) {
        return Scheduler.Worker.UNTIL_WOKEN;
      } else if (next.atNanos() > time.nowNanos()) {
        return realNanosUntil(next.atNanos());
      }
      tasks.poll();
      taskThread = Thread.currentThread();
    } finally {
      lock.unlock();
    }
    perform(next);
    finish();
    return 0;
  }

  /// Runs a task and logs any failure. An uncaught exception would stop the clock for all nodes.
  private void perform(TaskQueue.Task task) {
    try {
      task.action().run();
      realTime.probe(pace.rate(), this::wake);
    } catch (Throwable failure) {
      report(failure);
    }
  }

  /// Defers the backpressure check until all overdue tasks have run. Messages that are due together
  /// then reach a node at nearly the same cluster time, so the node can forward them as one batch.
  private void afterDueTasks(Runnable onCaughtUp) {
    pendingProbe = new PendingProbe(nowNanos(), onCaughtUp);
  }

  private void forwardProbe(TaskQueue.@Nullable Task next) {
    var waiting = pendingProbe;
    if (waiting != null
        && (next == null || next.atNanos() > waiting.sinceNanos() || isPaused || freezes > 0)) {
      pendingProbe = null;
      afterBacklog.accept(waiting.onCaughtUp());
    }
  }

  private static boolean isOver(Run run) {
    try {
      return run.isOver().getAsBoolean();
    } catch (Throwable failure) {
      report(failure);
      return true;
    }
  }

  private static void report(Throwable failure) {
    try {
      LOG.error("a scheduled task failed", failure);
    } catch (Throwable unreportable) {
      // Out of memory even for logging. Memory may be available again after this task.
    }
  }

  /// Returns the real time remaining until cluster time `atNanos`. The result is at least 1 µs, to
  /// avoid busy waiting, and at most the time until the next beat.
  private long realNanosUntil(long atNanos) {
    if (realTime.isStalled()) {
      return BackpressureClock.MAX_AHEAD_NANOS;
    }
    var realNanos = (atNanos - time.nowNanos()) / pace.rate();
    return Math.max(1_000L, Math.min((long) realNanos, AwakeTime.BEAT_NANOS));
  }

  private void finish() {
    var present = run;
    if (present != null && isOver(present)) {
      end(present);
    }
    taskThread = null;
  }

  /// Pauses the clock at the end of a time step, unless that step was replaced or cancelled.
  private void end(Run over) {
    lock.lock();
    try {
      if (over.equals(run)) {
        change(() -> {
          isPaused = true;
          run = null;
        });
        over.onPaused().run();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Stops the clock thread and discards pending tasks. Idempotent.
  @Override
  public void close() {
    lock.lock();
    try {
      isClosed = true;
      tasks.clear();
      worker.stop();
    } finally {
      lock.unlock();
    }
  }
}
