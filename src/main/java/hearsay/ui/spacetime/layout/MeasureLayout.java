package hearsay.ui.spacetime.layout;

import hearsay.base.text.Texts;
import hearsay.journal.analysis.EventDistance;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.spacetime.layout.DiagramFrame.Bracket;
import hearsay.ui.spacetime.model.DiagramIndex;
import hearsay.ui.spacetime.model.RangeStatistics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The layout of the current measurement as a labelled bracket.
record MeasureLayout(DiagramIndex index, LayoutRequest request, Plot plot, Lanes lanes) {
  private static final Texts TEXTS = Texts.of(MeasureLayout.class);

  /// Returns the bracket, or null if no measurement is in view.
  @Nullable Bracket bracket() {
    return switch (request.measure()) {
      case Measure.None _ -> null;
      case Measure.Between(var distance) ->
          bracket(
              distance.from(),
              distance.to(),
              y(distance.fromNode()),
              y(distance.toNode()),
              labels(distance));
      case Measure.Range(var from, var to) ->
          bracket(
              from, Math.max(from, to - 1), Double.NaN, Double.NaN, statistics(from, to).labels());
    };
  }

  private @Nullable Bracket bracket(long from, long to, double y1, double y2, List<String> labels) {
    var x1 = x(from);
    var x2 = x(to);
    return x2 < plot.left() || x1 > plot.right() || to < index.begin()
        ? null
        : new Bracket(x1, y1, x2, y2, labels);
  }

  private double x(long position) {
    return plot.x(
        request.viewport(),
        index.coordinate(request.viewport().axis(), request.filter(), position));
  }

  private double y(String node) {
    var row = lanes.row(node);
    return lanes.isVisible(row) ? lanes.y(row) : plot.bottom();
  }

  private RangeStatistics statistics(long from, long to) {
    return RangeStatistics.of(
        index, request.filter(), node -> lanes.row(node) >= 0, from, Math.min(to, index.end()));
  }

  private List<String> labels(EventDistance distance) {
    var time = TimeFormat.span(index.elapsedNanos(distance.from(), distance.to()));
    if (request.hasClocks()) {
      return List.of(time); // the clocks tell the order, from the messages that are shown
    }
    var between = statistics(distance.from() + 1, distance.to()).frames();
    if (distance.hops().isEmpty()) {
      return List.of(
          TEXTS.get("between.apart", time, between), TEXTS.get("between.apart.short", time));
    }
    var hops = distance.hops().getAsInt();
    return List.of(
        TEXTS.get("between.cause", time, hops, between),
        TEXTS.get("between.cause.short", time, hops));
  }
}
