package hearsay.engine.runtime;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/// A thread-safe quota that divides a fixed capacity among connections. The amount that a
/// connection holds may not exceed the amount that is still free, so no connection can starve the
/// others (Choudhury and Hahne 1998, "Dynamic queue length thresholds for shared-memory packet
/// switches").
final class SharedQuota {
  /// Connections are hashed into this many buckets, which avoids per-connection state (McKenney
  /// 1990, "Stochastic fairness queueing").
  private static final int BUCKETS = 256;

  private final int size;
  private final AtomicInteger taken = new AtomicInteger();
  private final AtomicIntegerArray takenBy = new AtomicIntegerArray(BUCKETS);

  SharedQuota(int size) {
    this.size = size;
  }

  /// Reserves `amount` and returns whether the connection is within its quota. The caller must call
  /// `release` even if the result is false.
  boolean reserve(long connection, int amount) {
    int before = takenBy.getAndAdd(bucket(connection), amount);
    int all = taken.addAndGet(amount);
    return all <= size - before;
  }

  void release(long connection, int amount) {
    takenBy.addAndGet(bucket(connection), -amount);
    taken.addAndGet(-amount);
  }

  private static int bucket(long connection) {
    return Math.floorMod(connection, BUCKETS);
  }
}
