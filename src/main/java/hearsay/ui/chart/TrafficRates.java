package hearsay.ui.chart;

import hearsay.journal.series.TimeSeries;

/// Network traffic rates, averaged over equal time intervals called cells.
///
/// @param messages messages sent per second in each cell
/// @param bytes bytes sent per second in each cell
/// @param redundantShare the fraction of delivered messages that were redundant; NaN if none was
///   delivered
@SuppressWarnings("ArrayRecordComponent") // drawing buffers that are never compared or hashed
record TrafficRates(double cellMillis, double[] messages, double[] bytes, double[] redundantShare) {
  /// The shortest averaging interval. In a shorter one, a single message would look like a high
  /// rate.
  private static final double MIN_CELL_MILLIS = 500;

  /// Computes rates up to the wall-clock time `endMillis`, averaged over at least `minCellMillis`.
  static TrafficRates of(TimeSeries series, double endMillis, double minCellMillis) {
    double least = Math.max(MIN_CELL_MILLIS, minCellMillis);
    int buckets = Math.max(1, (int) Math.ceil(least / series.bucketMillis()));
    double cellMillis = (double) buckets * series.bucketMillis();
    double span = Math.max(0, endMillis - series.startMillis());
    int cells = series.size() == 0 ? 0 : (int) Math.floor(span / cellMillis) + 1;
    var rates =
        new TrafficRates(cellMillis, new double[cells], new double[cells], new double[cells]);
    for (int cell = 0; cell < cells; cell++) {
      double elapsed = Math.clamp(span - cell * cellMillis, MIN_CELL_MILLIS / 2, cellMillis);
      rates.put(cell, series, cell * buckets, buckets, elapsed / 1_000);
    }
    return rates;
  }

  private void put(int cell, TimeSeries series, int first, int buckets, double seconds) {
    int last = Math.min(first + buckets, series.size()) - 1;
    double delivered = series.delivered(first, last);
    messages[cell] = series.messages(first, last) / seconds;
    bytes[cell] = series.bytes(first, last) / seconds;
    redundantShare[cell] = delivered == 0 ? Double.NaN : 1 - series.useful(first, last) / delivered;
  }

  int cells() {
    return messages.length;
  }

  /// Returns the index of the cell nearest to the time `sinceMillis` after the start of the series.
  int cellAt(double sinceMillis) {
    return Math.clamp((long) (sinceMillis / cellMillis), 0, Math.max(0, cells() - 1));
  }
}
