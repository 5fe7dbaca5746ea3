package hearsay.base.concurrent;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// A scheduler with virtual time and one thread: the one that created it. Queued tasks run only
/// inside `await` and `sleep`, by due time and then in the order of submission.
///
/// A task may wait in turn. The other tasks then run on top of its stack frame, so it cannot
/// continue before they have returned.
public final class VirtualScheduler implements Scheduler {
  private static final long EPOCH_NANOS =
      Instant.parse("2026-01-01T00:00:00Z").toEpochMilli() * 1_000_000;

  /// A condition may depend on the time, so it is tested this often even if no task is due.
  private static final long POLL_NANOS = 10_000_000;

  private record Task(long dueNanos, long number, Runnable action) {}

  private final Thread owner = Thread.currentThread();
  private final TreeSet<Task> tasks =
      new TreeSet<>(Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::number));
  private long lastNumber;
  private Executor spawner = Runnable::run;

  /// Starts far from 0, as real time does. Threads that write files may read it.
  private volatile long nowNanos = Duration.ofDays(1).toNanos();

  @Override
  public long nanoTime() {
    return nowNanos;
  }

  @Override
  public long wallNanosAt(long nanoTime) {
    return EPOCH_NANOS + nanoTime;
  }

  @Override
  public void execute(Runnable task) {
    at(nowNanos, task);
  }

  /// Runs the task before it returns. A node has therefore always finished its work when its caller
  /// continues, and joining the outcome of an update cannot block.
  @Override
  public void spawn(Runnable task) {
    requireOwner();
    spawner.execute(task);
  }

  /// Sets whether [#spawn] queues its tasks, as if new threads were slow to start. Turn this off
  /// before closing a cluster, which blocks until its tasks have run.
  public void deferSpawnedTasks(boolean isDeferred) {
    spawner = isDeferred ? this : Runnable::run;
  }

  @Override
  public Timer at(long nanoTime, Runnable action) {
    requireOwner();
    var task = new Task(Math.max(nanoTime, nowNanos), ++lastNumber, action);
    tasks.add(task);
    return () -> {
      requireOwner();
      tasks.remove(task);
    };
  }

  @Override
  public Worker worker(String name, LongSupplier turn) {
    requireOwner();
    return new VirtualWorker(turn);
  }

  @Override
  public boolean await(Future<?> future, Duration limit) {
    return await(future::isDone, limit);
  }

  @Override
  public boolean await(BooleanSupplier condition, Duration limit) {
    requireOwner();
    long startNanos = nowNanos;
    while (!condition.getAsBoolean()) {
      long leftNanos = limit.toNanos() - (nowNanos - startNanos);
      long nextPollNanos = nowNanos + Math.min(leftNanos, POLL_NANOS);
      if (owner.isInterrupted()) {
        return false;
      } else if (!tasks.isEmpty() && tasks.first().dueNanos() <= nextPollNanos) {
        var task = tasks.removeFirst();
        nowNanos = task.dueNanos();
        task.action().run();
      } else if (leftNanos > 0) {
        nowNanos = nextPollNanos;
      } else {
        return false;
      }
    }
    return true;
  }

  private void requireOwner() {
    if (Thread.currentThread() != owner) {
      throw new IllegalStateException(
          "virtual time belongs to %s, but %s used it".formatted(owner, Thread.currentThread()));
    }
  }

  private final class VirtualWorker implements Worker {
    private final LongSupplier turn;
    private Timer nextTurn = () -> {};
    private boolean isInTurn;
    private boolean isWoken;
    private boolean isStopped;

    VirtualWorker(LongSupplier turn) {
      this.turn = turn;
    }

    @Override
    public void wake() {
      if (!isWoken && !isInTurn) {
        rest(0);
      }
      isWoken = true;
    }

    @Override
    public void stop() {
      isStopped = true;
      nextTurn.cancel();
    }

    private void takeTurn() {
      isWoken = false;
      isInTurn = true;
      long restNanos = turn.getAsLong();
      isInTurn = false;
      rest(isWoken ? 0 : restNanos);
    }

    private void rest(long nanos) {
      nextTurn.cancel();
      if (!isStopped && nanos != UNTIL_WOKEN) {
        nextTurn = at(nowNanos + nanos, this::takeTurn);
      }
    }
  }
}
