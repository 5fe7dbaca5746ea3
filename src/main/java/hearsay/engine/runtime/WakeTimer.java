package hearsay.engine.runtime;

import hearsay.engine.net.transport.Clock;
import org.jspecify.annotations.Nullable;

/// The timer for a node's next tick. An early tick is harmless, so the timer is rescheduled only if
/// it would fire too late. Confined to the node's event loop.
final class WakeTimer {
  private final Clock clock;
  private final Runnable wake;
  private Clock.@Nullable Timer timer;
  private long atNanos = Long.MAX_VALUE;

  WakeTimer(Clock clock, Runnable wake) {
    this.clock = clock;
    this.wake = wake;
  }

  /// Makes the timer fire no later than the given time. [Long#MAX_VALUE] means no tick is needed.
  void armFor(long wakeAtNanos) {
    if (wakeAtNanos >= atNanos) {
      return;
    }
    cancel();
    atNanos = wakeAtNanos;
    timer = clock.at(wakeAtNanos, wake);
  }

  /// Disarms the timer. Must also be called after each wake-up, because a new timer may have been
  /// armed while the old timer was firing.
  void cancel() {
    if (timer != null) {
      timer.cancel();
    }
    timer = null;
    atNanos = Long.MAX_VALUE;
  }
}
