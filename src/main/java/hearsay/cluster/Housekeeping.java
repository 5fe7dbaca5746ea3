package hearsay.cluster;

import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A background thread that runs a maintenance task periodically and on request.
final class Housekeeping {
  /// Real time between runs of the maintenance task.
  private static final long PERIOD_NANOS = 1_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

  private final Thread thread;
  private volatile boolean isWoken;
  private volatile boolean isClosed;

  Housekeeping(Runnable task) {
    // A platform thread, because waking a sleeping virtual thread involves two other threads.
    this.thread =
        Thread.ofPlatform().daemon().name("hearsay-housekeeping").unstarted(() -> runLoop(task));
  }

  void start() {
    thread.start();
  }

  /// Requests a run of the maintenance task without blocking. May be called from any thread.
  void wake() {
    isWoken = true;
    LockSupport.unpark(thread);
  }

  /// Stops the thread without interrupting a running task.
  void close() {
    isClosed = true;
    LockSupport.unpark(thread);
  }

  /// Runs the task and logs any exception, so that a failure does not prevent later runs.
  private static void perform(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("housekeeping failed; continuing", e);
    }
  }

  private void runLoop(Runnable task) {
    while (!isClosed) {
      if (!isWoken) {
        LockSupport.parkNanos(PERIOD_NANOS);
      }
      isWoken = false;
      perform(task);
    }
  }
}
