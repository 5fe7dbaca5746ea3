package hearsay.ui.chart;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.model.experiment.Trials;
import hearsay.ui.model.format.TimeFormat;
import java.util.List;

/// A histogram of the time an update took to reach all nodes, with a line at the median.
///
/// @param seconds the duration of each run, in ascending order
/// @param isMixed whether conditions changed during the runs
record TrialsDrawing(List<Double> seconds, boolean isMixed) {
  private static final Texts TEXTS = Texts.of(TrialsDrawing.class);

  private static final int COLUMNS = 12;

  static TrialsDrawing of(List<Trials.Run> runs) {
    return new TrialsDrawing(
        runs.stream().map(Trials.Run::seconds).sorted().toList(),
        runs.stream().anyMatch(Trials.Run::isDisturbed));
  }

  /// Describes the median and maximum durations. The text is empty if there are no runs.
  String text() {
    if (seconds.isEmpty()) {
      return "";
    }
    var result =
        TEXTS.get(
            "trials.result", text(median()), text(seconds.getLast()), seconds.size(), Trials.RUNS);
    return isMixed ? TEXTS.get("trials.mixed", result) : result;
  }

  private static String text(double seconds) {
    return seconds < 0.1
        ? String.format(Language.current(), "%.1f ms", 1e3 * seconds)
        : String.format(Language.current(), "%.2f s", seconds);
  }

  private double median() {
    return seconds.get((seconds.size() - 1) / 2);
  }

  void draw(ChartSurface surface, Palette colors) {
    double em = surface.em();
    var plot = new Area(2, em, surface.width() - 4, surface.height() - 3 * em);
    surface.horizontalLine(plot.left(), plot.right(), plot.bottom(), 1, colors.muted());
    if (seconds.isEmpty()) {
      return;
    }
    double span = 1.1 * seconds.getLast();
    columns(surface, colors, plot, span);
    times(surface, colors, plot, span);
    double middle = plot.left() + plot.width() * median() / span;
    surface.verticalLine(middle, plot.top(), plot.bottom(), 2, colors.accent());
  }

  private void columns(ChartSurface surface, Palette colors, Area plot, double span) {
    var counts = new int[COLUMNS];
    seconds.forEach(each -> counts[(int) (COLUMNS * each / span)]++);
    double width = plot.width() / COLUMNS;
    for (int i = 0; i < COLUMNS; i++) {
      if (counts[i] > 0) {
        double left = plot.left() + i * width;
        double height = plot.height() * counts[i] / Trials.RUNS;
        surface.fill(
            left + 1, plot.bottom() - height, left + width - 1, plot.bottom(), colors.muted());
      }
    }
  }

  private void times(ChartSurface surface, Palette colors, Area plot, double span) {
    double step = TimeFormat.step(span * 1e9 * 5 * surface.em() / plot.width());
    double y = plot.bottom() + surface.em();
    // Leave room for the right half of the last label.
    double last = span * 1e9 * (1 - 2 * surface.em() / plot.width());
    for (long at = 0; at <= last; at += (long) step) {
      double x = plot.left() + plot.width() * at / (span * 1e9);
      surface.verticalLine(x, plot.bottom(), plot.bottom() + 4, 1, colors.muted());
      surface.write(
          at == 0 ? "0" : TimeFormat.text(at, Math.min(step, 9e8)),
          x,
          y,
          at == 0 ? Anchor.START : Anchor.MIDDLE,
          colors.muted());
    }
  }
}
