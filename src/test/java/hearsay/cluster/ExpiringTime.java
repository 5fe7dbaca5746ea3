package hearsay.cluster;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Real time for a cluster's waits, which a test can make time out without waiting.
final class ExpiringTime implements LongSupplier {
  private final AtomicLong skippedNanos = new AtomicLong();
  private volatile long jumpNanos;

  /// Makes each later reading jump beyond every limit, so that a wait that has to block fails.
  void expireWaits() {
    jumpNanos = NodeWaits.LIMIT.plus(Duration.ofSeconds(1)).toNanos();
  }

  void resume() {
    jumpNanos = 0;
  }

  @Override
  public long getAsLong() {
    return System.nanoTime() + skippedNanos.addAndGet(jumpNanos);
  }
}
