package hearsay.ui.chart;

import hearsay.base.text.Texts;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.model.experiment.ScaleLab;
import hearsay.verify.simulation.scale.MassFailure;
import hearsay.verify.simulation.scale.Reach;
import hearsay.verify.simulation.scale.ScaleTable;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;

/// A chart of mass failures. The x axis is the percentage of nodes killed, and the y axis is the
/// percentage of survivors that an update reaches. A table below the chart shows recovery time,
/// redundancy and hop count.
record FailureDrawing(List<MassFailure> failures) implements ExperimentChart {
  private static final Texts TEXTS = Texts.of(FailureDrawing.class);

  private static final double ROW_EMS = 1.7;

  private static final List<String> ROWS = List.of("killed", "after", "twice", "hops");

  /// The plotted lines. `REPAIRED` points are drawn as halos, because they usually overlap `LAST`.
  private enum Line {
    REPAIRED(0.65),
    LAST(0.28),
    FIRST(0.32);

    final double radiusEms;

    Line(double radiusEms) {
      this.radiusEms = radiusEms;
    }

    Reach of(MassFailure failure) {
      return switch (this) {
        case REPAIRED -> failure.repaired();
        case LAST -> failure.last();
        case FIRST -> failure.first();
      };
    }

    int color(Palette colors) {
      return switch (this) {
        case REPAIRED -> colors.ink();
        case LAST -> colors.node(3);
        case FIRST -> colors.node(4);
      };
    }

    String text() {
      return TEXTS.get("kill.line." + name().toLowerCase(Locale.ROOT));
    }
  }

  @Override
  public void draw(ChartSurface surface, Palette colors) {
    double em = surface.em();
    double left =
        3 * em + ExperimentChart.widest(ROWS.stream().map(row -> TEXTS.get("kill.row." + row)), em);
    double right = 3 * em + ExperimentChart.widest(Stream.of(Line.values()).map(Line::text), em);
    double top = 2.8 * em;
    double height = surface.height() - top - (ROWS.size() * ROW_EMS + 0.6) * em;
    var plot =
        new Area(left, top, Math.max(1, surface.width() - left - right), Math.max(1, height));
    var axis = ValueAxis.of(plot, 0, 100, 2.4 * em, true);
    axis.draw(surface, colors, 0.6 * em);
    for (int percent : ScaleLab.FAILURE_PERCENTS) {
      surface.verticalLine(x(percent, plot), plot.top(), plot.bottom(), 1, colors.chartGrid());
    }
    surface.writeBold(TEXTS.get("kill.reached"), plot.left(), 0.9 * em, Anchor.START, colors.ink());
    for (var line : Line.values()) {
      line(line, surface, axis, line.color(colors));
    }
    rows(surface, plot, colors);
  }

  /// Returns the x coordinate of a failure percentage. The columns are evenly spaced, because a
  /// linear scale would leave no room for the 95 % column.
  private static double x(int percent, Area plot) {
    return plot.left()
        + plot.width()
            * (ScaleLab.FAILURE_PERCENTS.indexOf(percent) + 0.5)
            / ScaleLab.FAILURE_PERCENTS.size();
  }

  private void line(Line line, ChartSurface surface, ValueAxis axis, int argb) {
    var plot = axis.area();
    double em = surface.em();
    int ink = line == Line.REPAIRED ? Argb.faded(argb, 0.4) : argb;
    for (int i = 0; i < failures.size(); i++) {
      var from = failures.get(Math.max(0, i - 1));
      var to = failures.get(i);
      double x = x(to.percent(), plot);
      double y = axis.y(line.of(to).percent());
      surface
          .surface()
          .line(
              x(from.percent(), plot),
              axis.y(line.of(from).percent()),
              x,
              y,
              em / 7,
              Argb.faded(argb, 0.55));
      surface.surface().disc(x, y, line.radiusEms * em, ink);
    }
    double y = plot.top() + List.of(Line.values()).indexOf(line) * ROW_EMS * em;
    surface.surface().disc(plot.right() + em, y, line.radiusEms * em, ink);
    surface.write(line.text(), plot.right() + 2 * em, y, Anchor.START, argb);
  }

  private void rows(ChartSurface surface, Area plot, Palette colors) {
    List<Function<MassFailure, String>> figures =
        List.of(
            failure -> "",
            failure ->
                failure.isRepaired()
                    ? ExperimentChart.format(failure.repaired().nanos() / 1e9, 1)
                    : "–",
            failure -> ExperimentChart.format(100 * failure.last().redundancy(), 0),
            failure -> ExperimentChart.format(failure.last().lastHop(), 0));
    for (int row = 0; row < ROWS.size(); row++) {
      double y = plot.bottom() + (row + 0.75) * ROW_EMS * surface.em();
      var name = TEXTS.get("kill.row." + ROWS.get(row));
      surface.write(name, plot.left() - 0.6 * surface.em(), y, Anchor.END, colors.muted());
      for (var failure : failures) {
        var text = figures.get(row).apply(failure);
        surface.write(text, x(failure.percent(), plot), y, Anchor.MIDDLE, colors.ink());
      }
    }
    for (int percent : ScaleLab.FAILURE_PERCENTS) {
      double y = plot.bottom() + 0.75 * ROW_EMS * surface.em();
      surface.writeBold(
          ExperimentChart.format(percent, 0), x(percent, plot), y, Anchor.MIDDLE, colors.ink());
    }
  }

  @Override
  public String accessibleText() {
    if (failures.isEmpty()) {
      return "";
    }
    var last = failures.getLast();
    var summary = new StringJoiner(", ").add(TEXTS.get("kill.row.killed") + " " + last.percent());
    for (var line : Line.values()) {
      summary.add(line.text() + " " + ExperimentChart.format(line.of(last).percent(), 1));
    }
    return summary.toString();
  }

  /// Summarizes how many nodes a broken broadcast tree reaches, and the highest percentage of
  /// killed nodes from which anti-entropy recovers.
  @Override
  public String conclusion() {
    if (failures.isEmpty()) {
      return "";
    }
    var least = failures.getFirst();
    var broken = TEXTS.get("kill.broken", least.percent(), (long) least.first().percent());
    return failures.stream()
        .takeWhile(MassFailure::isRepaired)
        .reduce((_, later) -> later)
        .map(most -> broken + " " + TEXTS.get("kill.mended", most.percent()))
        .orElse(broken);
  }

  @Override
  public String csv() {
    return ScaleTable.csvOfFailures(failures);
  }
}
