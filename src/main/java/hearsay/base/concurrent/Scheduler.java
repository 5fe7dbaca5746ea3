package hearsay.base.concurrent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The threads and the real time of a run. Hearsay always uses [#SYSTEM], and a test may pass in
/// one thread with virtual time. Thread-safe.
public interface Scheduler extends Executor {
  @SuppressWarnings("ClassInitializationDeadlock") // nothing else uses SystemScheduler
  Scheduler SYSTEM = new SystemScheduler();

  /// Returns monotonic time, measured from an arbitrary origin.
  long nanoTime();

  /// Converts a [#nanoTime] to nanoseconds since the epoch. The offset never changes, so adjusting
  /// the system clock cannot make journal timestamps jump.
  long wallNanosAt(long nanoTime);

  default long wallMillis() {
    return wallNanosAt(nanoTime()) / 1_000_000;
  }

  /// Runs a task that may block. It does not wait for earlier tasks.
  @Override
  void execute(Runnable task);

  /// Starts a task at once on a lightweight thread. The task may block on I/O, but must not wait
  /// for the caller, because it may run to its end before this method returns.
  void spawn(Runnable task);

  /// Runs a short, non-blocking task at a [#nanoTime]. Tasks that are due together run in order.
  Timer at(long nanoTime, Runnable task);

  /// Creates a thread that calls `turn` repeatedly, from the first [Worker#wake] on.
  ///
  /// @param turn does some work, and returns the longest time to its next call, in nanoseconds
  Worker worker(String name, LongSupplier turn);

  /// Lets time pass until the condition holds. Returns false at the limit or on an interrupt.
  boolean await(BooleanSupplier condition, Duration limit);

  /// Like the other overload, but without the delay of polling. A failed future counts as done.
  boolean await(Future<?> future, Duration limit);

  default void sleep(Duration time) {
    var _ = await(() -> false, time);
  }

  interface Timer {
    /// Cancels the task unless it has started. Idempotent.
    void cancel();
  }

  interface Worker {
    /// What a turn returns to rest until the next [#wake].
    long UNTIL_WOKEN = Long.MAX_VALUE;

    /// Asks for another turn as soon as possible. Never blocks.
    void wake();

    /// Ends the thread after the current turn, without waiting for it.
    void stop();
  }
}
