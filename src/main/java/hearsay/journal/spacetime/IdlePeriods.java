package hearsay.journal.spacetime;

import java.util.ArrayList;
import java.util.List;

/// The long idle periods of a run, and a time axis that compresses them. Axis coordinates increase
/// strictly with time, and adding an idle period does not move earlier events.
public final class IdlePeriods {
  /// The minimum wall-clock duration that an idle period must have to be compressed.
  private static final long MIN_MILLIS = 5_000;

  /// The length of a compressed idle period, as a fraction of the default viewport width.
  private static final double COMPRESSED_FRACTION = 0.14;

  private final List<IdlePeriod> all = new ArrayList<>();
  private long lastNanos = -1;
  private long lastMillis;

  /// A period without displayed events.
  ///
  /// @param millis its wall-clock duration
  /// @param removedBefore the nanoseconds removed by compressing earlier periods
  /// @param length its length on the axis, in nanoseconds
  public record IdlePeriod(
      long fromNanos, long toNanos, long millis, double removedBefore, double length) {
    public double from() {
      return fromNanos - removedBefore;
    }

    public double to() {
      return from() + length;
    }

    private double at(double nanos) {
      return nanos >= toNanos
          ? to() + (nanos - toNanos)
          : from() + Math.max(0, nanos - fromNanos) / (toNanos - fromNanos) * length;
    }
  }

  /// Records the time of an event. The gap since the previous event is compressed only if it is
  /// longer than `defaultSpanNanos`.
  void recordEvent(long nanos, long wallMillis, double defaultSpanNanos) {
    if (lastNanos >= 0
        && nanos - lastNanos > defaultSpanNanos
        && wallMillis - lastMillis >= MIN_MILLIS) {
      var cut = lastNanos - at((double) lastNanos);
      var millis = wallMillis - lastMillis;
      all.add(
          new IdlePeriod(lastNanos, nanos, millis, cut, COMPRESSED_FRACTION * defaultSpanNanos));
    }
    lastNanos = nanos;
    lastMillis = wallMillis;
  }

  /// Maps a cluster time to its coordinate on the compressed axis.
  public double at(double nanos) {
    var low = 0;
    var high = all.size();
    while (low < high) {
      var middle = (low + high) >>> 1;
      if (all.get(middle).fromNanos() <= nanos) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low > 0
        ? all.get(low - 1).at(nanos)
        : nanos - (all.isEmpty() ? 0 : all.getFirst().removedBefore());
  }

  public List<IdlePeriod> all() {
    return all;
  }

  /// Discards idle periods that ended before `nanos`. The newest period is always kept, because it
  /// stores the total time removed by compression.
  void forgetBefore(long nanos) {
    while (all.size() > 1 && all.getFirst().toNanos() < nanos) {
      all.removeFirst();
    }
  }
}
