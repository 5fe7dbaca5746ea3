package hearsay.engine.server;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/// Histogram of durations with fixed buckets. Thread-safe.
final class LatencyHistogram {
  /// The buckets' upper bounds in seconds. They range from the duration of a cached write to that
  /// of a write to a slow, failing disk.
  static final List<String> BOUNDS =
      List.of("0.0005 0.001 0.0025 0.005 0.01 0.025 0.05 0.1 0.25 1".split(" "));

  private static final double[] SECONDS =
      BOUNDS.stream().mapToDouble(Double::parseDouble).toArray();

  private static final double NANOS_PER_SECOND = 1e9;

  private final List<LongAdder> counts =
      Stream.generate(LongAdder::new).limit(BOUNDS.size() + 1).toList();

  private final LongAdder nanos = new LongAdder();

  void add(long tookNanos) {
    var took = tookNanos / NANOS_PER_SECOND;
    var longer = Arrays.stream(SECONDS).filter(bound -> bound < took).count();
    counts.get((int) longer).increment();
    nanos.add(tookNanos);
  }

  /// Returns the cumulative count for each bucket, followed by the total count.
  List<Long> cumulativeCounts() {
    var sums = new long[counts.size()];
    var sum = 0L;
    for (var i = 0; i < sums.length; i++) {
      sum += counts.get(i).sum();
      sums[i] = sum;
    }
    return Arrays.stream(sums).boxed().toList();
  }

  double totalSeconds() {
    return nanos.sum() / NANOS_PER_SECOND;
  }
}
