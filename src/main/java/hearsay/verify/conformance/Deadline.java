package hearsay.verify.conformance;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// The time that the node has left for its next reply.
///
/// The caller waits in steps of [#STEP_MILLIS]. If a step takes much longer, the machine was busy
/// or stalled, and the node probably could not run either. That time does not count.
final class Deadline {
  static final int STEP_MILLIS = 10;

  private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * STEP_MILLIS);

  /// However busy the machine is, and however often it is renewed, a wait ends after this many
  /// timeouts.
  static final int MAX_TIMEOUTS = 10;

  private final LongSupplier nanoClock;
  private final long timeoutNanos;
  private final long startNanos;
  private long lastNanos;
  private long countedNanos;

  Deadline(long timeoutNanos) {
    this(timeoutNanos, System::nanoTime);
  }

  Deadline(long timeoutNanos, LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.timeoutNanos = timeoutNanos;
    startNanos = nanoClock.getAsLong();
    lastNanos = startNanos;
  }

  /// Counts the step since the last call, and returns whether the time is up.
  boolean isOver() {
    long now = nanoClock.getAsLong();
    countedNanos += Math.min(now - lastNanos, MAX_STEP_NANOS);
    lastNanos = now;
    return countedNanos >= timeoutNanos || (now - startNanos) / MAX_TIMEOUTS >= timeoutNanos;
  }

  /// Starts the timeout again, because the node has sent a part of its answer.
  void renew() {
    countedNanos = 0;
  }

  /// Pauses between two attempts. Returns false if the time is up.
  boolean pause() throws InterruptedException {
    for (int millis = 0; millis < Polling.RETRY_MILLIS; millis += STEP_MILLIS) {
      if (isOver()) {
        return false;
      }
      Thread.sleep(STEP_MILLIS);
    }
    return true;
  }
}
