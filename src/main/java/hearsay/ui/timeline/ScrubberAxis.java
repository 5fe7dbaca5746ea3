package hearsay.ui.timeline;

import hearsay.ui.model.format.TimeFormat;

/// The linear mapping between epoch milliseconds and scrubber pixels. The time range must not be
/// empty, and the width must be at least 1.
record ScrubberAxis(long fromMillis, long toMillis, double left, double width) {
  /// The minimum time span of a live timeline. Without a minimum, event markers would move rapidly
  /// as the axis grows at the start of a run.
  static final long MIN_SPAN_MILLIS = 20_000;

  /// The minimum spacing that keeps labels from overlapping, in label widths.
  private static final double LABEL_WIDTHS = 2.2;

  private static final double MILLI_NANOS = 1e6;

  /// Creates an axis that spans at least `minMillis`. The end time is rounded up, so that the axis
  /// rarely needs to be rescaled.
  static ScrubberAxis of(
      long beginMillis, long nowMillis, long minMillis, double left, double width) {
    var span = Math.max(minMillis, nowMillis - beginMillis);
    var step = Math.max(1_000, span / 24);
    var steps = (span + step - 1) / step;
    // Round to a power of two, so that the step size rarely changes as the span grows.
    var grid = Long.highestOneBit(step);
    var end = (Math.max(span, steps * step) + grid - 1) / grid * grid;
    return new ScrubberAxis(beginMillis, beginMillis + end, left, Math.max(1, width));
  }

  double x(long millis) {
    return left + width * (millis - fromMillis) / (double) (toMillis - fromMillis);
  }

  long millis(double x) {
    var fraction = Math.clamp((x - left) / width, 0, 1);
    return fromMillis + Math.round(fraction * (toMillis - fromMillis));
  }

  /// Returns the interval between time labels as a round number of milliseconds. `labelWidth` is
  /// the width of the widest label, in pixels.
  long labelStep(double labelWidth) {
    var maxLabels = Math.max(1, width / (LABEL_WIDTHS * labelWidth));
    var minMillis = Math.max(1_000, (toMillis - fromMillis) / maxLabels);
    return (long) (TimeFormat.step(minMillis * MILLI_NANOS) / MILLI_NANOS);
  }
}
