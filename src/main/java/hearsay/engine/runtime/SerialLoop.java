package hearsay.engine.runtime;

import hearsay.base.concurrent.Scheduler;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A serial executor without a thread of its own. The first caller runs the loop body, which avoids
/// a thread switch. Concurrent callers only register a request and return (flat combining, Hendler
/// et al. 2010, section 2).
///
/// No lock is held while the body runs, so nodes that call each other cannot deadlock.
final class SerialLoop {
  /// The number of iterations after which the loop moves to a new virtual thread. The caller may be
  /// a selector thread, which must resume serving its sockets.
  static final int MAX_CALLS_ON_BORROWED_THREAD = 64;

  /// Time after which the loop moves to a new virtual thread if more work is waiting.
  static final long MAX_NANOS_ON_BORROWED_THREAD = 1_000_000;

  /// The number of pending `run()` requests. The caller that raises it from 0 starts the loop.
  private final AtomicLong requests = new AtomicLong();

  private final Scheduler scheduler;
  private final BooleanSupplier body;
  private final BooleanSupplier isMoreWaiting;
  private final Consumer<Runnable> starter;
  private volatile @Nullable Thread owner;

  /// Creates a loop that starts on the caller's thread.
  ///
  /// @param body handles one item and returns whether there may be more; must not throw
  /// @param isMoreWaiting whether potentially slow work is queued
  SerialLoop(Scheduler scheduler, BooleanSupplier body, BooleanSupplier isMoreWaiting) {
    this(scheduler, body, isMoreWaiting, Runnable::run);
  }

  /// Creates a loop whose body may block. The loop runs on a thread supplied by `starter`.
  SerialLoop(Scheduler scheduler, BooleanSupplier body, Consumer<Runnable> starter) {
    this(scheduler, body, () -> false, starter);
  }

  private SerialLoop(
      Scheduler scheduler,
      BooleanSupplier body,
      BooleanSupplier isMoreWaiting,
      Consumer<Runnable> starter) {
    this.scheduler = scheduler;
    this.body = body;
    this.isMoreWaiting = isMoreWaiting;
    this.starter = starter;
  }

  /// Ensures that `body` is called repeatedly until it returns false. Thread-safe.
  void run() {
    if (requests.getAndIncrement() == 0) {
      starter.accept(this::drain);
    }
  }

  /// Runs the loop. After an error, the loop is reset to idle so that the next request can restart
  /// it.
  private void drain() {
    try {
      drainAll();
    } catch (RuntimeException | Error broken) {
      owner = null;
      requests.set(0);
      throw broken;
    }
  }

  private void drainAll() {
    var calls = 0;
    var begunNanos = scheduler.nanoTime();
    var served = requests.get();
    do {
      owner = Thread.currentThread();
      while (body.getAsBoolean()) {
        if (++calls == MAX_CALLS_ON_BORROWED_THREAD || isTooLong(begunNanos)) {
          owner = null; // give up ownership before the new thread starts
          scheduler.spawn(this::drain);
          return;
        }
      }
      owner = null;
      served = requests.addAndGet(-served);
    } while (served != 0);
  }

  private boolean isTooLong(long begunNanos) {
    return scheduler.nanoTime() - begunNanos > MAX_NANOS_ON_BORROWED_THREAD
        && isMoreWaiting.getAsBoolean();
  }

  boolean isIdle() {
    return requests.get() == 0;
  }

  boolean isOwnedByThisThread() {
    return owner == Thread.currentThread();
  }

  /// Waits until the loop is idle. Returns false on timeout or when called from inside the loop.
  boolean awaitIdle(long limitNanos) {
    return !isOwnedByThisThread() && scheduler.await(this::isIdle, Duration.ofNanos(limitNanos));
  }
}
