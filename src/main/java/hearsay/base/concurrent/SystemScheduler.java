package hearsay.base.concurrent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Real threads and real time.
final class SystemScheduler implements Scheduler {
  /// The interval between polls grows by an eighth each time, from the first value to the second.
  private static final long MIN_POLL_NANOS = 50_000;

  private static final long MAX_POLL_NANOS = 10_000_000;

  private final Executor threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("hearsay-commands").factory());

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public void execute(Runnable task) {
    threads.execute(task);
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
