package hearsay.journal.series;

/// The values of one metric over time, stored in time buckets. Adjacent buckets can be merged.
final class BucketedMetric {
  /// How values in a bucket are combined: `SUM` for counts, `MAX` for peaks and `LAST` for gauges.
  enum Merge {
    SUM,
    MAX,
    LAST
  }

  private final Merge merge;
  private final double[] cells = new double[TimeSeries.MAX_BUCKETS];

  /// The value reported for a time bucket that has no samples.
  private double level;

  private int filled;

  BucketedMetric(Merge merge, double level) {
    this.merge = merge;
    this.level = level;
  }

  void put(int bucket, double value) {
    for (; filled <= bucket; filled++) {
      cells[filled] = level;
    }
    switch (merge) {
      case SUM -> cells[bucket] += value;
      case MAX -> {
        cells[bucket] = Math.max(cells[bucket], value);
        level = value;
      }
      case LAST -> {
        cells[bucket] = value;
        level = value;
      }
    }
  }

  double at(int bucket) {
    return bucket < filled ? cells[bucket] : level;
  }

  double level() {
    return level;
  }

  void halve() {
    int pairs = filled / 2;
    for (int i = 0; i < pairs; i++) {
      cells[i] = merged(cells[2 * i], cells[2 * i + 1]);
    }
    if (filled % 2 == 1) {
      cells[pairs] = cells[filled - 1];
    }
    filled -= pairs;
  }

  private double merged(double earlier, double later) {
    return switch (merge) {
      case SUM -> earlier + later;
      case MAX -> Math.max(earlier, later);
      case LAST -> later;
    };
  }
}
