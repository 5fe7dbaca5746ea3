package hearsay.ui.chart;

import hearsay.journal.series.TimeSeries;
import hearsay.journal.snapshot.ClusterSnapshot;

/// A stateless renderer for one kind of time chart.
interface TimeChartRenderer {
  /// Draws the chart and returns its time axis, which the caller uses to convert clicks to times.
  TimeAxis draw(ChartSurface surface, TimeSeries series, ChartState moment);

  /// Describes the chart for screen readers. Exact values come from the snapshot `shown`, because
  /// `series` holds only values aggregated over time buckets.
  String accessibleText(TimeSeries series, ChartState moment, ClusterSnapshot shown);
}
