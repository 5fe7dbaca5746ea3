package hearsay.engine.net.transport;

import hearsay.base.concurrent.Scheduler;

/// A monotonic time source and scheduler for nodes and links. A clock may be paused or slowed down.
public interface Clock {
  /// Returns the current time, measured from an arbitrary origin.
  long nowNanos();

  /// Schedules a short, non-blocking task on the clock's thread. Tasks that are due at the same
  /// time run in submission order.
  Timer at(long atNanos, Runnable task);

  /// Whether the clock is paused, in which case even frames with zero delay are not delivered.
  default boolean isPaused() {
    return false;
  }

  /// Returns the threads and the real time on which this clock and its nodes run.
  default Scheduler scheduler() {
    return Scheduler.SYSTEM;
  }

  /// A handle for cancelling a task that has not started yet. Cancelling is idempotent.
  interface Timer {
    void cancel();
  }
}
