package hearsay.ui.chart;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.model.gossip.ShownCurve;
import java.util.List;
import java.util.stream.IntStream;

/// A chart of the nodes that are up to date, by round. A round has the colour of its style, and
/// each curve has a marker of its own.
///
/// @param curves oldest first
/// @param nodes the size of the cluster, which the vertical axis covers even without a curve
public record SpreadDrawing(List<ShownCurve> curves, int nodes) {
  private static final Texts TEXTS = Texts.of(SpreadDrawing.class);

  /// The horizontal axis grows by so many rounds at a time, so that the curves seldom move.
  private static final int AXIS_GROWTH = 5;

  /// The opacity of a curve whose colour a later curve also has.
  private static final double SUPERSEDED_OPACITY = 0.5;

  public void draw(ChartSurface chart, Palette colors) {
    double em = chart.em();
    int most =
        curves.stream()
            .flatMap(it -> it.points().stream())
            .mapToInt(SpreadCurve.Point::running)
            .reduce(Math.max(1, nodes), Math::max);
    double left = ChartBackground.textWidth(ValueAxis.format(most), em) + 0.9 * em;
    var plot =
        new Area(
            left,
            0.7 * em,
            Math.max(1, chart.width() - left - em),
            Math.max(1, chart.height() - 3.5 * em));
    var axis = new ValueAxis(plot, 0, most, nodesPerTick(most));
    axis.draw(chart, colors, 0.6 * em);
    int rounds = axisRounds();
    double roundWidth = plot.width() / rounds;
    int step = (int) Math.max(1, ValueAxis.step(2.4 * em / roundWidth));
    for (int round = 0; round <= rounds; round += step) {
      chart.write(
          ValueAxis.format(round),
          left + round * roundWidth,
          plot.bottom() + em,
          Anchor.MIDDLE,
          colors.muted());
    }
    chart.write(
        TEXTS.get("spread.round"),
        chart.width() - 0.3 * em,
        plot.bottom() + 2.1 * em,
        Anchor.END,
        colors.muted());
    for (int index = 0; index < curves.size(); index++) {
      drawCurve(index, chart, axis, roundWidth, colors);
    }
  }

  /// Divides the nodes evenly, so that the top line always stands for all of them.
  private static int nodesPerTick(int most) {
    return most / IntStream.of(2, 3, 5).filter(parts -> most % parts == 0).findFirst().orElse(1);
  }

  /// Leaves room for the longest curve. An axis that suited the size would predict the result.
  private int axisRounds() {
    int longest = curves.stream().mapToInt(ShownCurve::rounds).reduce(2 * AXIS_GROWTH, Math::max);
    return Math.ceilDiv(longest, AXIS_GROWTH) * AXIS_GROWTH;
  }

  private void drawCurve(
      int index, ChartSurface chart, ValueAxis axis, double roundWidth, Palette colors) {
    var curve = curves.get(index);
    var points = curve.points();
    double radius = 0.3 * chart.em();
    // Backwards, so that each marker covers the line that leaves it.
    for (int round = curve.rounds(); round >= 0; round--) {
      var point = points.get(round);
      int argb = color(index, round == 0 ? curve.modes().getFirst() : point.mode(), colors);
      double x = axis.area().left() + round * roundWidth;
      double y = axis.y(point.informed());
      if (round == curve.rounds() && point.informed() == point.running()) {
        // The last few nodes barely move the curve, so a line shows in which round it has ended.
        chart.surface().dashes(x, y, x, axis.area().bottom(), radius / 3, radius, radius, argb);
      }
      if (round > 0) {
        double before = axis.y(points.get(round - 1).informed());
        chart.surface().line(x - roundWidth, before, x, y, 0.2 * chart.em(), argb);
      }
      if (round == curve.rounds() || roundWidth >= 2 * radius) {
        drawMarker(index, chart.surface(), x, y, radius, argb);
      }
    }
  }

  /// Draws a short piece of a curve, for the legend.
  public void drawSample(int index, ChartSurface chart, Palette colors) {
    var modes = curves.get(index).modes();
    double x = chart.width() / 2;
    double y = chart.height() / 2;
    int first = color(index, modes.getFirst(), colors);
    chart.horizontalLine(0, x, y, 0.2 * chart.em(), first);
    chart.horizontalLine(
        x, chart.width(), y, 0.2 * chart.em(), color(index, modes.getLast(), colors));
    drawMarker(index, chart.surface(), x, y, 0.36 * chart.em(), first);
  }

  private static void drawMarker(
      int index, Surface surface, double x, double y, double radius, int argb) {
    switch (index) {
      case 0 -> surface.disc(x, y, radius, argb);
      case 1 -> surface.square(x, y, 0.95 * radius, argb);
      case 2 -> surface.arrowhead(x, y + radius, 0, -2.3 * radius, 1.25 * radius, argb);
      default -> surface.diamond(x, y, 1.35 * radius, argb);
    }
  }

  private int color(int index, GossipMode mode, Palette colors) {
    var style = curves.get(index).modes().getFirst().style();
    boolean isSuperseded =
        curves.stream().skip(index + 1L).anyMatch(it -> it.modes().getFirst().style() == style);
    return Argb.faded(
        colors.gossip(ShownCurve.colour(mode.style())), isSuperseded ? SUPERSEDED_OPACITY : 1);
  }
}
