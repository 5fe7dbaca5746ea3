package hearsay.cluster;

import hearsay.base.concurrent.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A background thread that runs a maintenance task periodically and on request.
final class Housekeeping {
  /// Real time between runs of the maintenance task.
  private static final long PERIOD_NANOS = 1_000_000_000L;

  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

  private final Scheduler.Worker worker;

  Housekeeping(Scheduler scheduler, Runnable task) {
    worker = scheduler.worker("hearsay-housekeeping", () -> perform(task));
  }

  /// Requests a run without blocking. The first call also starts the periodic runs. Thread-safe.
  void wake() {
    worker.wake();
  }

  /// Stops the thread without interrupting a running task.
  void close() {
    worker.stop();
  }

  /// Runs the task and logs any exception, so that a failure does not prevent later runs.
  private static long perform(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("housekeeping failed; continuing", e);
    }
    return PERIOD_NANOS;
  }
}
