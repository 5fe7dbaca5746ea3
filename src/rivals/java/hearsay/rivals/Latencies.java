package hearsay.rivals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/// The latencies of isolated requests, in ascending order.
record Latencies(List<Long> nanos) {
  private static final int PILOT_SAMPLES = 7;
  private static final int SAMPLES = 120;

  /// A setting whose pilot samples have a higher median gets only [#SLOW_SAMPLES].
  private static final int SLOW_MILLIS = 100;

  private static final int SLOW_SAMPLES = 15;

  /// The minimum pause before a sample, so that the previous update causes no more work.
  private static final int PAUSE_MILLIS = 15;

  /// Random extra pauses spread the samples over the period of an engine's replication timer.
  private static final int JITTER_MILLIS = 10;

  private static final int SLOW_JITTER_MILLIS = 1_000;

  interface Probe {
    /// Makes one request on the given node and returns its latency in nanoseconds.
    long measure(int node) throws IOException;
  }

  Latencies {
    nanos = nanos.stream().sorted().toList();
  }

  /// Takes samples on each node in turn. The pilot samples are discarded.
  static Latencies sample(Probe probe, int nodes) throws IOException, InterruptedException {
    return sample(probe, nodes, PILOT_SAMPLES, JITTER_MILLIS).medianMillis() > SLOW_MILLIS
        ? sample(probe, nodes, SLOW_SAMPLES, SLOW_JITTER_MILLIS)
        : sample(probe, nodes, SAMPLES, JITTER_MILLIS);
  }

  private static Latencies sample(Probe probe, int nodes, int count, int jitterMillis)
      throws IOException, InterruptedException {
    var random = new Random(1);
    var nanos = new ArrayList<Long>();
    for (var i = 0; i < count; i++) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS + random.nextLong(jitterMillis));
      nanos.add(probe.measure(i % nodes));
    }
    return new Latencies(nanos);
  }

  double medianMillis() {
    return percentileMillis(50);
  }

  /// Returns the 95th percentile, or NaN if there are too few samples to estimate it.
  double p95Millis() {
    return nanos.size() < SAMPLES ? Double.NaN : percentileMillis(95);
  }

  /// Uses the nearest-rank method.
  private double percentileMillis(int percent) {
    return nanos.get(Math.ceilDiv(percent * nanos.size(), 100) - 1) / 1e6;
  }
}
