package hearsay.rivals;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Warms up one cluster and takes all its latency measurements.
record LatencyRun(Cluster cluster, List<Measurement> measurements, Table.Column results) {
  /// The workloads alternate, so that the JIT compiler optimises for all of them together.
  private static final int WARM_UP_PASSES = 3;

  /// After the warm-up, the JIT compilers get up to this fraction of its duration to catch up.
  private static final int CATCH_UP_DIVISOR = 8;

  /// @param warmUp shared equally by the measurements
  void run(Duration warmUp) throws IOException, InterruptedException {
    var slice = warmUp.dividedBy((long) WARM_UP_PASSES * measurements.size());
    for (var pass = 0; pass < WARM_UP_PASSES; pass++) {
      for (var measurement : measurements) {
        warmUp(measurement, slice);
        cluster.many(0, 0); // fails unless all nodes reach the exact total
      }
    }
    awaitCompilers(warmUp.dividedBy(CATCH_UP_DIVISOR));
    System.out.printf("  %d updates in the warm-up%n", cluster.total());
    for (var measurement : measurements) {
      measure(measurement);
      cluster.many(0, 0);
    }
  }

  private void warmUp(Measurement measurement, Duration duration) throws IOException {
    switch (measurement) {
      case VISIBLE -> cluster.warmUp("warm-visible", duration);
      case MAJORITY -> cluster.warmUp("warm-majority", duration);
      case READ -> cluster.warmUp("warm-read", duration);
      case BUSY_READ -> {
        cluster.startWriting();
        cluster.warmUp("warm-read", duration);
        cluster.stopWriting();
      }
      case COST, LOSS -> throw new IllegalArgumentException("not a latency: " + measurement);
    }
  }

  private void awaitCompilers(Duration limit) throws IOException, InterruptedException {
    var end = System.nanoTime() + limit.toNanos();
    long before;
    do {
      before = cluster.compilationMillis();
      TimeUnit.MILLISECONDS.sleep(200);
    } while (cluster.compilationMillis() > before && System.nanoTime() - end < 0);
  }

  private void measure(Measurement measurement) throws IOException, InterruptedException {
    switch (measurement) {
      case VISIBLE -> sample("Update visible on %d nodes", cluster::one);
      case MAJORITY -> sample("Majority write on %d nodes", cluster::majority);
      case READ -> {
        checkReadsFollowWrites();
        sample("Linearizable read on %d idle nodes", cluster::linearizable);
      }
      case BUSY_READ -> {
        var started = System.nanoTime();
        cluster.startWriting();
        sample("Linearizable read while %d nodes write", cluster::linearizable);
        var writesPerNode = (double) cluster.stopWriting() / size();
        var millis = (System.nanoTime() - started) / 1e6;
        results.put("Majority write during those reads, mean", "ms", millis / writesPerNode);
      }
      case COST, LOSS -> throw new IllegalArgumentException("not a latency: " + measurement);
    }
  }

  /// Fails if a read misses a write that another node has just confirmed.
  private void checkReadsFollowWrites() throws IOException {
    for (var writer = 0; writer < size(); writer++) {
      cluster.majority(writer);
      cluster.linearizable((writer + 1) % size());
    }
  }

  /// Also prints the JIT compilers' time, which shows whether the warm-up was long enough.
  private void sample(String rowFormat, Latencies.Probe probe)
      throws IOException, InterruptedException {
    var compiled = cluster.compilationMillis();
    var latencies = Latencies.sample(probe, size());
    var row = rowFormat.formatted(size());
    results.put(row + ", median", "ms", latencies.medianMillis());
    results.put(row + ", 95th percentile", "ms", latencies.p95Millis());
    System.out.printf(
        "    %d samples, during which each node compiled for %d ms%n",
        latencies.nanos().size(), (cluster.compilationMillis() - compiled) / size());
  }

  private int size() {
    return cluster.nodes().size();
  }
}
