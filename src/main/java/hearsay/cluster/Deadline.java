package hearsay.cluster;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The real time at which a command stops waiting. All waits of one command share a deadline.
final class Deadline {
  private static final Texts TEXTS = Texts.of(Deadline.class);

  /// The interval between polls grows by an eighth each time, from the first value to the second.
  private static final long MIN_POLL_NANOS = 50_000;

  private static final long MAX_POLL_NANOS = 10_000_000;

  private final Duration limit;
  private final LongSupplier realNanos;
  private final long endNanos;

  Deadline(Duration limit, LongSupplier realNanos) {
    this.limit = limit;
    this.realNanos = realNanos;
    this.endNanos = realNanos.getAsLong() + limit.toNanos();
  }

  long remainingNanos() {
    return Math.max(0, endNanos - realNanos.getAsLong());
  }

  /// Polls until the condition holds. Returns false at the deadline or on an interrupt.
  boolean await(BooleanSupplier condition) {
    long pollNanos = MIN_POLL_NANOS;
    while (!condition.getAsBoolean()) {
      if (remainingNanos() == 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(pollNanos);
      pollNanos = Math.min(pollNanos + pollNanos / 8, MAX_POLL_NANOS);
    }
    return true;
  }

  /// Describes a timeout. The text with the given key gets the limit in seconds.
  ClusterTimeout missed(String key) {
    return new ClusterTimeout(TEXTS.get(key, limit.toSeconds()));
  }

  /// Describes a timeout. The text with the given key also gets the nodes, at least one.
  ClusterTimeout missed(String key, Collection<String> nodes) {
    var names = NodeNames.namesOrCount(nodes, TEXTS.get("timeout.nodes"));
    return new ClusterTimeout(TEXTS.get(key, limit.toSeconds(), names));
  }
}
