package hearsay.cluster.clock;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Real time without the periods in which the process did not run, such as a suspended laptop or a
/// stalled virtual machine. Otherwise every pending timeout would expire at once afterwards,
/// although no node had a chance to answer.
///
/// Time is monotonic, and advances at most [#MAX_AHEAD_NANOS] beyond the last [#beat]. Any thread
/// may read it, but only one may beat.
final class AwakeTime {
  /// How often to beat. A beat may be this late again before any time is skipped.
  static final long BEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  static final long MAX_AHEAD_NANOS = 2 * BEAT_NANOS;

  private record Beat(long realNanos, long awakeNanos) {
    long awakeAt(long laterRealNanos) {
      return awakeNanos + Math.min(laterRealNanos - realNanos, MAX_AHEAD_NANOS);
    }
  }

  private final LongSupplier realNanos;
  private volatile Beat last;

  AwakeTime(LongSupplier realNanos) {
    this.realNanos = realNanos;
    last = new Beat(realNanos.getAsLong(), 0);
  }

  long nowNanos() {
    var beat = last;
    return beat.awakeAt(realNanos.getAsLong());
  }

  /// Reports that the process is running.
  void beat() {
    long real = realNanos.getAsLong();
    last = new Beat(real, last.awakeAt(real));
  }
}
