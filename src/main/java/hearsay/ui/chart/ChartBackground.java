package hearsay.ui.chart;

import hearsay.journal.series.TimeSeries;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface.Anchor;
import java.util.List;

/// The parts that all time charts share: axes, legend, cursors and shading for periods with cut
/// links. All sizes scale with the font.
final class ChartBackground {
  private final ChartSurface surface;
  private final ChartState moment;
  private final Palette colors;
  private final double em;

  ChartBackground(ChartSurface surface, ChartState moment) {
    this.surface = surface;
    this.moment = moment;
    colors = moment.colors();
    em = moment.em();
  }

  /// Returns the main plot area, between the legend and the small secondary chart below.
  Area plot(double leftMargin, double rightMargin) {
    double top = 1.9 * em;
    double bottom = surface.height() - 1.7 * em - strip(0, 0).height() - 0.6 * em;
    return new Area(
        leftMargin,
        top,
        Math.max(1, surface.width() - leftMargin - rightMargin),
        Math.max(1, bottom - top));
  }

  Area strip(double left, double width) {
    double height = 1.3 * em;
    return new Area(left, surface.height() - 1.7 * em - height, width, height);
  }

  TimeAxis axis(Area plot, TimeSeries series) {
    double start = series.size() == 0 ? moment.endMillis() : series.startMillis();
    return new TimeAxis(
        plot.left(),
        plot.width(),
        start,
        Math.max(1_000, moment.endMillis() - start),
        moment.originMillis());
  }

  void drawTimeAxis(TimeAxis axis, Area plot, TimeSeries series) {
    double bottom = surface.height() - 1.7 * em;
    for (var tick : axis.ticks(6.5 * em)) {
      surface.verticalLine(tick.x(), plot.top(), bottom, 1, colors.chartGrid());
      surface.write(
          tick.text(), tick.x(), surface.height() - 0.8 * em, Anchor.MIDDLE, colors.muted());
    }
    double from = Double.NaN;
    for (int bucket = 0; bucket <= series.size(); bucket++) {
      boolean isCut = bucket < series.size() && series.cuts(bucket) > 0;
      if (isCut && Double.isNaN(from)) {
        from = axis.x(bucketStart(series, bucket));
      } else if (!isCut && !Double.isNaN(from)) {
        markCut(from, axis.x(bucketStart(series, bucket)), plot.top(), bottom);
        from = Double.NaN;
      }
    }
    if (series.size() > 0 && series.cuts(series.size() - 1) > 0) {
      double last = axis.x(bucketStart(series, series.size()));
      markCut(last, plot.right(), plot.top(), bottom);
    }
  }

  /// Shades a period with cut links. The bar distinguishes it from the shaded range of values.
  private void markCut(double left, double right, double top, double bottom) {
    surface.fill(left, top, right, bottom, colors.chartPartition());
    surface.fill(left, top - 0.25 * em, right, top, colors.cut());
  }

  void drawCursors(TimeAxis axis, Area plot) {
    double bottom = surface.height() - 1.7 * em;
    if (isMouseOver(plot)) {
      surface.verticalLine(moment.mouseX(), plot.top(), bottom, 1, Argb.faded(colors.ink(), 0.5));
    }
    double x = axis.x(moment.cursorMillis());
    surface.verticalLine(
        x,
        plot.top(),
        bottom,
        moment.isLive() ? 1 : 2,
        moment.isLive() ? colors.ink() : colors.accent());
    if (!moment.isLive()) {
      double half = 2.6 * em;
      double middle = Math.clamp(x, half, Math.max(half, surface.width() - half));
      surface.fill(middle - half, bottom, middle + half, surface.height(), colors.accent());
      surface.writeBold(
          axis.format(moment.cursorMillis()),
          middle,
          surface.height() - 0.8 * em,
          Anchor.MIDDLE,
          moment.isDark() ? 0xFF0D1117 : 0xFFFFFFFF);
    }
  }

  /// Draws a legend above the plot, omitting the phrases that do not fit.
  void drawLegend(Area plot, int argb, List<String> phrases) {
    double room = surface.width() - plot.left();
    var text = "";
    for (var phrase : phrases) {
      var longer = text.isEmpty() ? phrase : text + " · " + phrase;
      if (text.isEmpty() || textWidth(longer, em) <= room) {
        text = longer;
      }
    }
    surface.write(text, plot.left(), 0.95 * em, Anchor.START, argb);
  }

  boolean isMouseOver(Area plot) {
    return moment.mouseX() >= plot.left() && moment.mouseX() <= plot.right();
  }

  /// Returns the start time of a bucket. Index `series.size()` gives the end of the last bucket.
  static double bucketStart(TimeSeries series, int bucket) {
    return series.startMillis() + (double) bucket * series.bucketMillis();
  }

  /// Estimates the width of a text without loading a font.
  static double textWidth(String text, double em) {
    return 0.54 * em * text.length();
  }
}
