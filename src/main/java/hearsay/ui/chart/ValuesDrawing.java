package hearsay.ui.chart;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.journal.series.TimeSeries;
import hearsay.journal.snapshot.AuthorColours;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface.Anchor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/// A step chart of each node's value, shaded between the minimum and maximum values. A subchart
/// shows the number of distinct replica states. Carts get only that chart, because equal sizes
/// would suggest that they agree.
final class ValuesDrawing implements TimeChartRenderer {
  private static final Texts TEXTS = Texts.of(ValuesDrawing.class);
  private static final Texts CART = Texts.of(ValuesDrawing.class, "cart");

  /// The maximum number of nodes drawn in distinct colours; larger clusters get grey lines.
  private static final int MAX_COLOURED = AuthorColours.COUNT;

  private static final double HOVER_DISTANCE_EM = 1.2;

  /// The number of characters reserved for the value in the label at the right end of a line.
  private static final int VALUE_CHARACTERS = 6;

  private static final int MIN_NAME_CHARACTERS = 6;
  private static final double CHARACTER_EM = 0.6;

  @Override
  public TimeAxis draw(ChartSurface surface, TimeSeries series, ChartState moment) {
    return new Painter(surface, series, moment).draw();
  }

  @Override
  public String accessibleText(TimeSeries series, ChartState moment, ClusterSnapshot shown) {
    var nodes =
        shown.nodes().values().stream()
            .filter(node -> !node.isDown() && node.hasKnownValue() && !shown.isGone(node))
            .toList();
    if (nodes.isEmpty()) {
      return TEXTS.get("values.none");
    }
    var states = states((int) nodes.stream().map(NodeSnapshot::shownHash).distinct().count());
    if (!moment.hasValues()) {
      return CART.get("spoken", nodes.size(), states);
    }
    for (var node : nodes) {
      if (node.name().equals(moment.selectedNode())) {
        return TEXTS.get(
            "values.shows", node.name(), ValueAxis.format(node.shownValue().doubleValue()));
      }
    }
    var values =
        nodes.stream().mapToDouble(node -> node.shownValue().doubleValue()).summaryStatistics();
    return TEXTS.get(
        "values.spoken",
        nodes.size(),
        ValueAxis.format(values.getMin()),
        ValueAxis.format(values.getMax()),
        states);
  }

  static String states(int states) {
    return TEXTS.get("states.count", states);
  }

  private static final class Painter {
    private final ChartSurface surface;
    private final TimeSeries series;
    private final ChartState moment;
    private final Palette colors;
    private final double em;
    private final ChartBackground backdrop;
    private final List<String> nodes;
    private final List<IntToDoubleFunction> lines;
    private final double[] minima;
    private final double[] maxima;

    Painter(ChartSurface surface, TimeSeries series, ChartState moment) {
      this.surface = surface;
      this.series = series;
      this.moment = moment;
      colors = moment.colors();
      em = moment.em();
      backdrop = new ChartBackground(surface, moment);
      nodes = series.nodes();
      lines = nodes.stream().map(series::values).toList();
      minima = new double[series.size()];
      maxima = new double[series.size()];
      for (int bucket = 0; bucket < series.size(); bucket++) {
        minima[bucket] = Double.POSITIVE_INFINITY;
        maxima[bucket] = Double.NEGATIVE_INFINITY;
        for (var line : lines) {
          double value = line.applyAsDouble(bucket);
          if (value < minima[bucket]) {
            minima[bucket] = value;
          }
          if (value > maxima[bucket]) {
            maxima[bucket] = value;
          }
        }
      }
    }

    TimeAxis draw() {
      double margin = Math.min(14 * em, 0.25 * surface.width());
      var plot = backdrop.plot(5 * em, margin);
      var times = backdrop.axis(plot, series);
      backdrop.drawTimeAxis(times, plot, series);
      var strip = backdrop.strip(plot.left(), plot.width());
      if (!moment.hasValues()) {
        states(times, new Area(plot.left(), plot.top(), plot.width(), strip.bottom() - plot.top()));
        backdrop.drawCursors(times, plot);
        legend(times, plot, "");
        return times;
      }
      var values = axis(plot);
      values.draw(surface, colors, 0.5 * em);
      band(times, values);
      var highlighted = highlightedNode(times, values, plot);
      lines(times, values, highlighted);
      states(times, strip);
      backdrop.drawCursors(times, plot);
      endLabels(values, plot, highlighted);
      legend(times, plot, highlighted);
      return times;
    }

    private ValueAxis axis(Area plot) {
      double low = Arrays.stream(minima).min().orElse(Double.POSITIVE_INFINITY);
      double high = Arrays.stream(maxima).max().orElse(Double.NEGATIVE_INFINITY);
      return low > high
          ? ValueAxis.of(plot, 0, 1, 1.8 * em, true)
          : ValueAxis.of(plot, low, high, 1.8 * em, true);
    }

    /// Returns the x coordinate at which a time bucket starts. Passing `series.size()` gives the
    /// end of the last bucket.
    private double x(TimeAxis times, int bucket) {
      return times.x(
          bucket == series.size()
              ? moment.endMillis()
              : ChartBackground.bucketStart(series, bucket));
    }

    private void band(TimeAxis times, ValueAxis values) {
      for (int from = 0; from < minima.length; ) {
        int to = from + 1;
        while (to < minima.length && minima[to] == minima[from] && maxima[to] == maxima[from]) {
          to++;
        }
        if (maxima[from] > minima[from]) {
          surface.fill(
              x(times, from),
              values.y(maxima[from]),
              x(times, to),
              values.y(minima[from]),
              colors.chartBand());
        }
        from = to;
      }
    }

    private String highlightedNode(TimeAxis times, ValueAxis values, Area plot) {
      if (!backdrop.isMouseOver(plot)) {
        return moment.selectedNode();
      }
      int bucket = series.bucketAt(times.millis(moment.mouseX()));
      double nearest = HOVER_DISTANCE_EM * em;
      var found = moment.selectedNode();
      for (int i = 0; i < lines.size(); i++) {
        double distance = Math.abs(values.y(lines.get(i).applyAsDouble(bucket)) - moment.mouseY());
        if (distance < nearest) {
          nearest = distance;
          found = nodes.get(i);
        }
      }
      return found;
    }

    private void lines(TimeAxis times, ValueAxis values, String highlighted) {
      boolean isColoured = nodes.size() <= MAX_COLOURED;
      double unit = values.area().height() / (values.high() - values.low());
      // Offset equal lines slightly, but never enough to suggest a different value.
      double shift = isColoured ? Math.min(2, unit / (2.0 * nodes.size())) : 0;
      for (int i = 0; i < nodes.size(); i++) {
        if (!nodes.get(i).equals(highlighted)) {
          int color = isColoured ? nodeColor(nodes.get(i)) : Argb.faded(colors.muted(), 0.55);
          line(lines.get(i), times, values, shift(i, shift), isColoured ? 2 : 1, color);
        }
      }
      int index = nodes.indexOf(highlighted);
      if (index >= 0) {
        line(lines.get(index), times, values, shift(index, shift), 4, nodeColor(highlighted));
      }
    }

    private int nodeColor(String node) {
      return colors.node(AuthorColours.usual(node));
    }

    private double shift(int index, double shift) {
      return (index - (nodes.size() - 1) / 2.0) * shift;
    }

    private void line(
        IntToDoubleFunction line,
        TimeAxis times,
        ValueAxis values,
        double shift,
        double thickness,
        int color) {
      double fromX = times.left();
      double value = Double.NaN;
      for (int bucket = 0; bucket <= series.size(); bucket++) {
        double next = bucket < series.size() ? line.applyAsDouble(bucket) : Double.NaN;
        if (Double.compare(next, value) == 0) {
          continue;
        }
        double x = x(times, bucket);
        if (!Double.isNaN(value)) {
          double y = values.y(value) + shift;
          surface.horizontalLine(fromX, x, y, thickness, color);
          if (!Double.isNaN(next)) {
            surface.verticalLine(x, y, values.y(next) + shift, Math.min(2, thickness), color);
          }
        }
        value = next;
        fromX = x;
      }
    }

    private void states(TimeAxis times, Area strip) {
      int highest = 1;
      for (int bucket = 0; bucket < series.size(); bucket++) {
        highest = Math.max(highest, series.states(bucket));
      }
      surface.horizontalLine(strip.left(), strip.right(), strip.bottom(), 1, colors.chartGrid());
      for (int from = 0; from < series.size(); ) {
        int states = series.states(from);
        int to = from + 1;
        while (to < series.size() && series.states(to) == states) {
          to++;
        }
        if (states > 1) {
          surface.fill(
              x(times, from),
              strip.bottom() - strip.height() * states / highest,
              x(times, to),
              strip.bottom(),
              colors.cut());
        }
        from = to;
      }
      double middle = strip.top() + strip.height() / 2;
      surface.write(
          TEXTS.get("states"), strip.left() - 0.5 * em, middle, Anchor.END, colors.muted());
      int now = series.states(series.bucketAt(moment.cursorMillis()));
      surface.writeBold(
          ValuesDrawing.states(now), strip.right() + 0.6 * em, middle, Anchor.START, colors.ink());
    }

    private void endLabels(ValueAxis values, Area plot, String highlighted) {
      if (series.size() == 0) {
        return;
      }
      int width =
          Math.max(
              MIN_NAME_CHARACTERS,
              (int) ((surface.width() - plot.right()) / (CHARACTER_EM * em)) - VALUE_CHARACTERS);
      var titles = nodes.stream().map(moment.names()::name).toList();
      var names = new ShortNames(titles, List.of());
      var running = new ArrayList<String>();
      var last = new ArrayList<Double>();
      for (int i = 0; i < nodes.size(); i++) {
        double value = lines.get(i).applyAsDouble(series.bucketAt(moment.cursorMillis()));
        if (!Double.isNaN(value) && !moment.departedNodes().contains(nodes.get(i))) {
          running.add(names.in(titles.get(i), width));
          last.add(value);
        }
      }
      for (var label :
          EndLabel.of(
              running, last, names.in(moment.names().name(highlighted), width), values, em)) {
        double x = plot.right() + 0.6 * em;
        if (label.isHighlighted()) {
          surface.writeBold(label.text(), x, label.y(), Anchor.START, colors.ink());
        } else {
          surface.write(label.text(), x, label.y(), Anchor.START, colors.muted());
        }
      }
    }

    private void legend(TimeAxis times, Area plot, String highlighted) {
      if (!backdrop.isMouseOver(plot)) {
        var signs =
            new ArrayList<>(
                moment.hasValues()
                    ? List.of(TEXTS.get("values"), TEXTS.get("values.grey"))
                    : List.of(CART.get("states"), CART.get("why")));
        if (IntStream.range(0, series.size()).anyMatch(bucket -> series.cuts(bucket) > 0)) {
          signs.add(TEXTS.get("values.cut"));
        }
        if (moment.hasValues()) {
          signs.add(TEXTS.get("values.below"));
        }
        backdrop.drawLegend(plot, colors.muted(), signs);
        return;
      }
      double at = times.millis(moment.mouseX());
      int bucket = series.bucketAt(at);
      double value = series.value(highlighted, bucket);
      var phrases = new ArrayList<String>();
      phrases.add(times.format(at));
      if (!Double.isNaN(value)) {
        phrases.add(TEXTS.get("values.shows", highlighted, ValueAxis.format(value)));
      }
      phrases.add(ValuesDrawing.states(series.states(bucket)));
      phrases.add(TEXTS.get("click"));
      backdrop.drawLegend(plot, colors.ink(), phrases);
    }
  }
}
