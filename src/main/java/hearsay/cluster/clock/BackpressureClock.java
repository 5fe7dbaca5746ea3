package hearsay.cluster.clock;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A real-time clock that stalls when the process is overloaded. While input is waiting to be
/// handled, the clock advances by at most [#MAX_AHEAD_NANOS]. Without this limit, failure detectors
/// would suspect healthy nodes, because replies can take seconds when a thousand nodes share a
/// process. Thread-safe.
final class BackpressureClock {
  static final long MAX_AHEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /// How far cluster time may advance while an overloaded process has unhandled input. The limit is
  /// reset to this value after a stall, and doubles each time the process catches up without
  /// stalling the clock. If this value were larger, a busy node's batching timer would expire after
  /// every message, which would increase traffic.
  static final long BUSY_AHEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /// Maximum time that the clock stalls, so that a hung node cannot stop the other nodes forever.
  static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier realNanos;
  private final Consumer<Runnable> afterBacklog;
  private volatile Probe last;

  /// Whether the clock stalled during the last completed check for unhandled input.
  private boolean isBehind;

  /// One measurement of whether the process keeps up with its input.
  ///
  /// @param stalledNanos total stall time before this probe
  /// @param aheadNanos how far the clock may advance while the probe is pending
  private record Probe(long begunNanos, long stalledNanos, long aheadNanos, boolean isPending) {
    long waitedNanos(long realNanos) {
      return isPending ? Math.clamp(realNanos - begunNanos - aheadNanos, 0, MAX_WAIT_NANOS) : 0;
    }

    boolean isExpired(long realNanos) {
      return realNanos - begunNanos >= aheadNanos + (isPending ? MAX_WAIT_NANOS : 0);
    }
  }

  /// Creates a clock. The `afterBacklog` callback is given a task, which it must run after all
  /// pending input has been handled. The task may run on any thread.
  BackpressureClock(LongSupplier realNanos, Consumer<Runnable> afterBacklog) {
    this.realNanos = realNanos;
    this.afterBacklog = afterBacklog;
    this.last = new Probe(realNanos.getAsLong() - MAX_AHEAD_NANOS, 0, MAX_AHEAD_NANOS, false);
  }

  @SuppressWarnings("ReferenceEquality") // detects a concurrently replaced probe
  long nowNanos() {
    while (true) {
      var probe = last;
      var real = realNanos.getAsLong();
      if (probe == last) { // retry with a newer probe, or time could appear to go backwards
        return real - probe.stalledNanos - probe.waitedNanos(real);
      }
    }
  }

  boolean isStalled() {
    var probe = last;
    var real = realNanos.getAsLong();
    return probe.waitedNanos(real) > 0 && !probe.isExpired(real);
  }

  /// Starts a check for unhandled input, unless the last check is recent.
  ///
  /// @param rate the speed of cluster time relative to this clock, greater than 0
  /// @param onCaughtUp called once the input has been handled, but only if the clock stalled
  void probe(double rate, Runnable onCaughtUp) {
    if (last.isExpired(realNanos.getAsLong())) {
      var next = begin(rate);
      afterBacklog.accept(() -> {
        if (end(next)) {
          onCaughtUp.run();
        }
      });
    }
  }

  private synchronized Probe begin(double rate) {
    var real = realNanos.getAsLong();
    var aheadNanos =
        Math.min(
            MAX_AHEAD_NANOS, isBehind ? (long) (BUSY_AHEAD_NANOS / rate) : 2 * last.aheadNanos);
    last = new Probe(real, last.stalledNanos + last.waitedNanos(real), aheadNanos, true);
    return last;
  }

  /// Completes a check for unhandled input and returns whether the clock stalled meanwhile.
  @SuppressWarnings("ReferenceEquality") // detects a concurrently replaced probe
  private synchronized boolean end(Probe probe) {
    var waitedNanos = probe.waitedNanos(realNanos.getAsLong());
    if (probe == last) {
      last = new Probe(probe.begunNanos, probe.stalledNanos + waitedNanos, probe.aheadNanos, false);
      isBehind = waitedNanos > 0;
    }
    return waitedNanos > 0;
  }
}
