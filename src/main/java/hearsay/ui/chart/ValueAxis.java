package hearsay.ui.chart;

import hearsay.base.text.Language;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface.Anchor;
import java.util.ArrayList;
import java.util.List;

/// A vertical axis from `low` to `high`, with ticks at multiples of `step`.
record ValueAxis(Area area, double low, double high, double step) {
  /// The padding that keeps chart lines away from the plot's edges, as a fraction of the value
  /// range.
  private static final double MARGIN = 0.06;

  /// The smallest range, as a fraction of the values. A `double` could not tell the ticks of a
  /// narrower range apart.
  private static final double MIN_RELATIVE_RANGE = 1e-12;

  record Tick(double y, String text) {}

  /// Creates an axis that covers the given range with some padding.
  ///
  /// @param distance the minimum tick spacing in pixels, reduced if two ticks would not fit
  /// @param isWhole whether ticks must be integers
  static ValueAxis of(Area area, double min, double max, double distance, boolean isWhole) {
    double precision = MIN_RELATIVE_RANGE * Math.max(Math.abs(min), Math.abs(max));
    double range = Math.max(max - min, Math.max(precision, isWhole ? 1 : 1e-9));
    double apart = Math.min(distance, area.height() / 2);
    double step = step(range * apart / Math.max(1, area.height()));
    double margin = MARGIN * range;
    double low = min == 0 ? 0 : min - margin;
    return new ValueAxis(area, low, min + range + margin, isWhole ? Math.max(1, step) : step);
  }

  /// Rounds up to the next number in the sequence 1, 2, 5, 10, 20 and so on.
  static double step(double smallest) {
    double power = Math.pow(10, Math.floor(Math.log10(smallest)));
    for (double factor : new double[] {1, 2, 5}) {
      if (factor * power >= smallest) {
        return factor * power;
      }
    }
    return 10 * power;
  }

  double y(double value) {
    return area.bottom() - area.height() * (value - low) / (high - low);
  }

  List<Tick> ticks() {
    var ticks = new ArrayList<Tick>();
    for (double i = Math.ceil(low / step); i * step <= high; i++) {
      double value = i * step;
      ticks.add(new Tick(y(value), format(value)));
    }
    return ticks;
  }

  /// Draws the grid lines, with their labels `gap` pixels to the left of the plot.
  void draw(ChartSurface surface, Palette colors, double gap) {
    for (var tick : ticks()) {
      surface.horizontalLine(area.left(), area.right(), tick.y(), 1, colors.chartGrid());
      surface.write(tick.text(), area.left() - gap, tick.y(), Anchor.END, colors.muted());
    }
  }

  /// Formats a value compactly, such as "7", "15 k" or "−20 M".
  static String format(double value) {
    double size = Math.abs(value);
    var sign = value < 0 && size >= 1e-9 ? "−" : "";
    if (size >= 1e15) {
      return sign + String.format(Language.current(), "%.1e", size);
    }
    if (size >= 1e9) {
      return sign + plain(size / 1e9) + " G";
    }
    if (size >= 1e6) {
      return sign + plain(size / 1e6) + " M";
    }
    return size >= 1e4 ? sign + plain(size / 1e3) + " k" : sign + plain(size);
  }

  private static String plain(double value) {
    double rounded = Math.round(value * 10) / 10.0;
    return String.format(
        Language.current(), rounded == Math.rint(rounded) ? "%.0f" : "%.1f", rounded);
  }
}
