package hearsay.ui.chart;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface.Anchor;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.verify.simulation.scale.Dissemination;
import hearsay.verify.simulation.scale.ScalePoint;
import hearsay.verify.simulation.scale.ScaleSweep;
import hearsay.verify.simulation.scale.ScaleTable;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// A chart that plots the gossip rounds needed to reach all nodes against the cluster size. Dots
/// are measurements, curves are theoretical predictions, and a table below shows the costs.
record ScaleDrawing(List<ScalePoint> points, int maxNodes) implements ExperimentChart {
  private static final Texts TEXTS = Texts.of(ScaleDrawing.class);

  private static final int CURVE_SEGMENTS = 60;

  private static final double ROW_EMS = 1.45;

  /// The ratio of the vertical axis's maximum to the predicted number of rounds. The extra space is
  /// for runs that are slower than predicted.
  private static final double HEADROOM = 1.08;

  private static final List<Row> ROWS =
      List.of(
          new Row("row.push", point -> point.messages(Dissemination.PUSH), 1),
          new Row("row.pull", point -> point.messages(Dissemination.PULL), 1),
          new Row("row.push_pull", point -> point.messages(Dissemination.PUSH_PULL), 1),
          new Row("row.news", point -> point.messages(Dissemination.HEARSAY), 1),
          new Row("row.next", ScalePoint::nextDeltas, 1),
          new Row("row.bytes", ScalePoint::bytes, 0),
          new Row("row.blind", point -> 100 * point.blindShare(), 0),
          new Row("row.theory", point -> 100 * ScalePoint.blindTheory(point.nodes()), 0));

  private record Row(String key, ToDoubleFunction<ScalePoint> figure, int digits) {}

  @Override
  public void draw(ChartSurface surface, Palette colors) {
    double em = surface.em();
    var rowNames = ROWS.stream().map(Row::key).map(TEXTS::get);
    double left = 3 * em + ExperimentChart.widest(rowNames, em);
    var curveNames = Stream.of(Dissemination.values()).map(ScaleDrawing::label);
    double right = 2 * em + ExperimentChart.widest(curveNames, em);
    double top = 1.8 * em;
    double height = surface.height() - top - (ROWS.size() + 1) * ROW_EMS * em - 0.6 * em;
    var plot =
        new Area(left, top, Math.max(1, surface.width() - left - right), Math.max(1, height));
    double most = HEADROOM * Dissemination.PUSH.theory(maxNodes);
    var axis = ValueAxis.of(plot, 0, most, 2.4 * em, true);
    columns(surface, plot, colors);
    axis.draw(surface, colors, 0.6 * em);
    surface.writeBold(TEXTS.get("scale.rounds"), plot.left(), 0.9 * em, Anchor.START, colors.ink());
    if (ChartBackground.textWidth(TEXTS.get("scale.rounds") + TEXTS.get("scale.legend"), 1.1 * em)
        < plot.width() + right) {
      surface.write(
          TEXTS.get("scale.legend"), surface.width() - em, 0.9 * em, Anchor.END, colors.muted());
    }
    for (var strategy : Dissemination.values()) {
      curve(strategy, surface, axis, color(strategy, colors));
    }
    for (var strategy : Dissemination.values()) {
      dots(strategy, surface, axis, color(strategy, colors));
    }
  }

  private static String name(Dissemination strategy) {
    return TEXTS.get("way." + strategy.name().toLowerCase(Locale.ROOT));
  }

  private static String label(Dissemination strategy) {
    return TEXTS.get("scale.curve", name(strategy), strategy.fanout());
  }

  private static int color(Dissemination strategy, Palette colors) {
    return switch (strategy) {
      case HEARSAY -> colors.ink();
      case PUSH_PULL -> colors.gossip(ShownCurve.colour(GossipStyle.PUSH_PULL));
      case PUSH -> colors.gossip(ShownCurve.colour(GossipStyle.PUSH));
      case PULL -> colors.gossip(ShownCurve.colour(GossipStyle.PULL));
    };
  }

  private double x(double nodes, Area plot) {
    double first = Math.log(ScaleSweep.MIN_NODES);
    double part = (Math.log(nodes) - first) / (Math.log(maxNodes) - first);
    return plot.left() + plot.width() * (0.02 + 0.98 * part);
  }

  private void curve(Dissemination strategy, ChartSurface surface, ValueAxis axis, int argb) {
    var plot = axis.area();
    double growth = Math.pow((double) maxNodes / ScaleSweep.MIN_NODES, 1.0 / CURVE_SEGMENTS);
    double nodes = ScaleSweep.MIN_NODES;
    for (int i = 0; i < CURVE_SEGMENTS; i++) {
      double next = nodes * growth;
      surface
          .surface()
          .line(
              x(nodes, plot),
              axis.y(strategy.theory(nodes)),
              x(next, plot),
              axis.y(strategy.theory(next)),
              surface.em() / 7,
              Argb.faded(argb, 0.55));
      nodes = next;
    }
    surface.writeBold(
        label(strategy),
        plot.right() + surface.em(),
        axis.y(strategy.theory(maxNodes)),
        Anchor.START,
        argb);
  }

  private void dots(Dissemination strategy, ChartSurface surface, ValueAxis axis, int argb) {
    double radius = surface.em() * (strategy == Dissemination.HEARSAY ? 0.42 : 0.32);
    for (var point : points) {
      surface
          .surface()
          .disc(x(point.nodes(), axis.area()), axis.y(point.rounds(strategy)), radius, argb);
    }
  }

  private void columns(ChartSurface surface, Area plot, Palette colors) {
    double em = surface.em();
    for (double nodes = ScaleSweep.MIN_NODES; nodes <= maxNodes; nodes *= 10) {
      double x = x(nodes, plot);
      surface.verticalLine(x, plot.top(), plot.bottom(), 1, colors.chartGrid());
      surface.write(
          ExperimentChart.format(nodes, 0), x, row(0, plot, em), Anchor.MIDDLE, colors.ink());
    }
    surface.writeBold(
        TEXTS.get("scale.axis"),
        plot.left() - 2.5 * em,
        row(0, plot, em),
        Anchor.END,
        colors.ink());
    for (int i = 0; i < ROWS.size(); i++) {
      row(i + 1, ROWS.get(i), surface, plot, colors);
    }
  }

  private void row(int number, Row row, ChartSurface surface, Area plot, Palette colors) {
    double em = surface.em();
    double y = row(number, plot, em);
    surface.write(TEXTS.get(row.key()), plot.left() - 2.5 * em, y, Anchor.END, colors.muted());
    for (var point : points) {
      double x = x(point.nodes(), plot);
      if (Math.log10(point.nodes()) % 1 == 0) { // only powers of ten have a heading
        var text = ExperimentChart.format(row.figure().applyAsDouble(point), row.digits());
        surface.write(text, x, y, Anchor.MIDDLE, colors.ink());
      }
    }
  }

  private static double row(int number, Area plot, double em) {
    return plot.bottom() + (number + 0.75) * ROW_EMS * em;
  }

  @Override
  public String csv() {
    return ScaleTable.csv(points);
  }

  @Override
  public String accessibleText() {
    if (points.isEmpty()) {
      return "";
    }
    var last = points.getLast();
    var summary = new StringJoiner("; ").add(TEXTS.get("scale.nodes", last.nodes()));
    for (var strategy : Dissemination.values()) {
      summary.add(label(strategy) + ": " + ExperimentChart.format(last.rounds(strategy), 1));
    }
    return summary.toString();
  }

  /// States the cluster size at which the measured number of rounds starts to match the prediction.
  @Override
  public String conclusion() {
    if (points.isEmpty()) {
      return "";
    }
    var parts = new StringJoiner(", ");
    for (var strategy : Dissemination.values()) {
      var from = ScalePoint.matchesTheoryFrom(points, strategy);
      parts.add(
          from.isPresent()
              ? TEXTS.get("scale.holds.from", name(strategy), from.getAsInt())
              : TEXTS.get("scale.holds.not", name(strategy)));
    }
    var first = points.getFirst();
    return TEXTS.get("scale.holds", parts.toString(), points.getLast().nodes())
        + " "
        + TEXTS.get(
            "scale.holds.blind",
            Math.round(100 * first.blindShare()),
            first.nodes(),
            Math.round(100 * ScalePoint.blindTheory(first.nodes())));
  }
}
