package hearsay.base.concurrent;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/// A worker on a platform thread, because waking a virtual thread involves two other threads.
final class WorkerThread implements Scheduler.Worker {
  private final Thread thread;

  /// Needed besides the thread's permit, which a lock inside a turn may consume.
  private volatile boolean isWoken;

  private volatile boolean isStopped;

  WorkerThread(String name, LongSupplier turn) {
    thread = Thread.ofPlatform().daemon().name(name).start(() -> run(turn));
  }

  @Override
  public void wake() {
    isWoken = true;
    if (Thread.currentThread() != thread) {
      LockSupport.unpark(thread);
    }
  }

  @Override
  public void stop() {
    isStopped = true;
    wake();
  }

  private void run(LongSupplier turn) {
    while (!isWoken && isRunning()) {
      LockSupport.park();
    }
    while (isRunning()) {
      isWoken = false;
      long restNanos = turn.getAsLong();
      if (!isWoken && isRunning()) {
        LockSupport.parkNanos(restNanos);
      }
    }
  }

  private boolean isRunning() {
    return !isStopped && !Thread.currentThread().isInterrupted();
  }
}
