package hearsay.ui.chart;

import hearsay.base.text.Texts;
import hearsay.journal.series.TimeSeries;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface.Anchor;
import java.util.Arrays;
import java.util.List;

/// A chart of messages and bytes per second, with a subchart for the share of redundant messages.
final class TrafficDrawing implements TimeChartRenderer {
  private static final Texts TEXTS = Texts.of(TrafficDrawing.class);

  private static final double CELL_PIXELS = 3;

  @Override
  public TimeAxis draw(ChartSurface surface, TimeSeries series, ChartState moment) {
    return new Painter(surface, series, moment).draw();
  }

  @Override
  public String accessibleText(TimeSeries series, ChartState moment, ClusterSnapshot shown) {
    var rates = TrafficRates.of(series, moment.endMillis(), 0);
    return rates.cells() == 0
        ? TEXTS.get("traffic.none")
        : describe(rates, rates.cellAt(moment.cursorMillis() - series.startMillis()));
  }

  private static String describe(TrafficRates rates, int cell) {
    return TEXTS.get(
        "traffic.now",
        ValueAxis.format(rates.messages()[cell]),
        ValueAxis.format(rates.bytes()[cell]),
        share(rates.redundantShare()[cell]));
  }

  private static String share(double share) {
    return Double.isNaN(share)
        ? TEXTS.get("share.none")
        : TEXTS.get("percent", Math.round(100 * share));
  }

  private static final class Painter {
    private final ChartSurface surface;
    private final TimeSeries series;
    private final ChartState moment;
    private final Palette colors;
    private final double em;
    private final ChartBackground backdrop;

    Painter(ChartSurface surface, TimeSeries series, ChartState moment) {
      this.surface = surface;
      this.series = series;
      this.moment = moment;
      colors = moment.colors();
      em = moment.em();
      backdrop = new ChartBackground(surface, moment);
    }

    TimeAxis draw() {
      var plot = backdrop.plot(5 * em, 6 * em);
      var times = backdrop.axis(plot, series);
      var rates =
          TrafficRates.of(
              series, moment.endMillis(), CELL_PIXELS * times.spanMillis() / plot.width());
      var messages = ValueAxis.of(plot, 0, max(rates.messages()), 1.8 * em, false);
      var bytes = ValueAxis.of(plot, 0, max(rates.bytes()), 1.8 * em, false);
      backdrop.drawTimeAxis(times, plot, series);
      messages.draw(surface, colors, 0.5 * em);
      for (var tick : bytes.ticks()) {
        surface.write(tick.text(), plot.right() + 0.5 * em, tick.y(), Anchor.START, colors.ink());
      }
      columns(rates, rates.messages(), times, messages);
      steps(rates, rates.bytes(), times, bytes);
      redundancyStrip(rates, times, plot);
      backdrop.drawCursors(times, plot);
      legend(rates, times, plot);
      return times;
    }

    private static double max(double[] rates) {
      return Math.max(1, Arrays.stream(rates).max().orElse(1));
    }

    private double left(TrafficRates rates, TimeAxis times, int cell) {
      return times.x(series.startMillis() + cell * rates.cellMillis());
    }

    private double right(TrafficRates rates, TimeAxis times, int cell) {
      return Math.min(left(rates, times, cell + 1), times.x(moment.endMillis()));
    }

    private void columns(TrafficRates rates, double[] values, TimeAxis times, ValueAxis axis) {
      int color = Argb.faded(colors.muted(), 0.55);
      for (int cell = 0; cell < values.length; cell++) {
        if (values[cell] > 0) {
          surface.fill(
              left(rates, times, cell),
              axis.y(values[cell]),
              right(rates, times, cell),
              axis.area().bottom(),
              color);
        }
      }
    }

    private void steps(TrafficRates rates, double[] values, TimeAxis times, ValueAxis axis) {
      for (int cell = 0; cell < values.length; cell++) {
        double x = left(rates, times, cell);
        double y = axis.y(values[cell]);
        surface.horizontalLine(x, right(rates, times, cell), y, 2, colors.ink());
        if (cell > 0) {
          surface.verticalLine(x, axis.y(values[cell - 1]), y, 2, colors.ink());
        }
      }
    }

    private void redundancyStrip(TrafficRates rates, TimeAxis times, Area plot) {
      var strip = backdrop.strip(plot.left(), plot.width());
      surface.horizontalLine(strip.left(), strip.right(), strip.bottom(), 1, colors.chartGrid());
      surface.horizontalLine(strip.left(), strip.right(), strip.top(), 1, colors.chartGrid());
      for (int cell = 0; cell < rates.cells(); cell++) {
        double share = rates.redundantShare()[cell];
        if (share > 0) {
          surface.fill(
              left(rates, times, cell),
              strip.bottom() - strip.height() * share,
              right(rates, times, cell),
              strip.bottom(),
              colors.ink());
        }
      }
      double middle = strip.top() + strip.height() / 2;
      surface.write(
          TEXTS.get("useless"), strip.left() - 0.5 * em, middle, Anchor.END, colors.muted());
      surface.write(
          TEXTS.get("useless.range"),
          strip.right() + 0.5 * em,
          middle,
          Anchor.START,
          colors.muted());
    }

    private void legend(TrafficRates rates, TimeAxis times, Area plot) {
      double y = 0.95 * em;
      if (backdrop.isMouseOver(plot) && rates.cells() > 0) {
        double at = times.millis(moment.mouseX());
        var description = describe(rates, rates.cellAt(at - series.startMillis()));
        backdrop.drawLegend(
            plot, colors.ink(), List.of(times.format(at), description, TEXTS.get("click")));
        return;
      }
      double x = plot.left();
      x = legendEntry(x, y, TEXTS.get("traffic.messages"), true, Argb.faded(colors.muted(), 0.55));
      x = legendEntry(x, y, TEXTS.get("traffic.bytes"), false, colors.ink());
      legendEntry(x, y, TEXTS.get("traffic.useless"), true, colors.ink());
    }

    /// Draws a legend entry if it fits, and returns the x coordinate for the next entry.
    private double legendEntry(double x, double y, String text, boolean isColumn, int argb) {
      if (x + 1.7 * em + ChartBackground.textWidth(text, em) > surface.width()) {
        return x;
      }
      double half = isColumn ? 0.4 * em : 1;
      surface.fill(x, y - half, x + 1.2 * em, y + half, argb);
      surface.write(text, x + 1.7 * em, y, Anchor.START, colors.muted());
      return x + 3.2 * em + ChartBackground.textWidth(text, em);
    }
  }
}
