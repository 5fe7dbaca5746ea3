package hearsay.journal;

/// A monotonic epoch clock, set from the system clock once per process. System clock adjustments
/// and system sleep cannot cause gaps or backward jumps in journal timestamps.
public final class WallClock {
  private static final long EPOCH_NANOS =
      System.currentTimeMillis() * 1_000_000 - System.nanoTime();

  private WallClock() {}

  /// Converts a [System#nanoTime] value to nanoseconds since the epoch.
  public static long nanosAt(long nanoTime) {
    return EPOCH_NANOS + nanoTime;
  }

  public static long millis() {
    return nanosAt(System.nanoTime()) / 1_000_000;
  }
}
