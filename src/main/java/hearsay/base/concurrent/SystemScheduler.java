package hearsay.base.concurrent;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Real threads and real time.
final class SystemScheduler implements Scheduler {
  /// The interval between polls grows by an eighth each time, from the first value to the second.
  private static final long MIN_POLL_NANOS = 50_000;

  private static final long MAX_POLL_NANOS = 10_000_000;

  private final long epochNanos = System.currentTimeMillis() * 1_000_000 - System.nanoTime();
  private final TimerThread timers = new TimerThread();
  private final Executor threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("hearsay-commands").factory());

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long wallNanosAt(long nanoTime) {
    return epochNanos + nanoTime;
  }

  @Override
  public void execute(Runnable task) {
    threads.execute(task);
  }

  @Override
  public void spawn(Runnable task) {
    Thread.startVirtualThread(task);
  }

  @Override
  public Timer at(long nanoTime, Runnable task) {
    return timers.at(nanoTime, task);
  }

  @Override
  public Worker worker(String name, LongSupplier turn) {
    return new WorkerThread(name, turn);
  }

  @Override
  public boolean await(Future<?> future, Duration limit) {
    try {
      future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | CancellationException | TimeoutException e) {
      // The future's state tells the caller what happened.
    }
    return future.isDone();
  }

  @Override
  public boolean await(BooleanSupplier condition, Duration limit) {
    long endNanos = nanoTime() + limit.toNanos();
    long pollNanos = MIN_POLL_NANOS;
    while (!condition.getAsBoolean()) {
      long leftNanos = endNanos - nanoTime();
      if (leftNanos <= 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(Math.min(pollNanos, leftNanos));
      pollNanos = Math.min(pollNanos + pollNanos / 8, MAX_POLL_NANOS);
    }
    return true;
  }
}
