package hearsay.base.concurrent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/// The threads and the real time of a run. Hearsay always uses [#SYSTEM], and a test may pass in
/// one thread with virtual time. Thread-safe.
public interface Scheduler extends Executor {
  Scheduler SYSTEM = new SystemScheduler();

  /// Returns monotonic time, measured from an arbitrary origin.
  long nanoTime();

  /// Runs a task that may block. It does not wait for earlier tasks.
  @Override
  void execute(Runnable task);

  /// Lets time pass until the condition holds. Returns false at the limit or on an interrupt.
  boolean await(BooleanSupplier condition, Duration limit);

  default void sleep(Duration time) {
    var _ = await(() -> false, time);
  }
}
