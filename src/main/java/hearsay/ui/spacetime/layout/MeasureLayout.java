package hearsay.ui.spacetime.layout;

import hearsay.base.text.Texts;
import hearsay.journal.causality.EventDistance;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.spacetime.layout.DiagramFrame.Bracket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The layout of the current measurement as a labelled bracket.
record MeasureLayout(DiagramIndex index, LayoutRequest request, Plot plot, Lanes lanes) {
  private static final Texts TEXTS = Texts.of(MeasureLayout.class);

  /// Returns the bracket, or null if no measurement is in view.
  @Nullable Bracket bracket() {
    if (!(request.measure() instanceof Measure.Between(var distance))
        || request.labels().isBlank()) {
      return null;
    }
    var x1 = x(distance.from());
    var x2 = x(distance.to());
    return x2 < plot.left() || x1 > plot.right() || distance.to() < index.begin()
        ? null
        : new Bracket(x1, y(distance.fromNode()), x2, y(distance.toNode()), labels(distance));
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

  /// Counts the displayed messages that were sent between two journal positions, both exclusive.
  private int messagesBetween(long from, long to) {
    var count = new int[1];
    index.arrows(
        from + 1,
        Math.min(to, index.end()) - 1,
        arrow -> {
          var hasLine = lanes.row(arrow.link().from()) >= 0 || lanes.row(arrow.link().to()) >= 0;
          if (hasLine && arrow.sentPosition() > from && request.filter().isShown(arrow)) {
            count[0]++;
          }
        });
    return count[0];
  }

  private List<String> labels(EventDistance distance) {
    var time = TimeFormat.span(index.elapsedNanos(distance.from(), distance.to()));
    if (request.labels().in(index).hasClocks()) {
      return List.of(time); // the clocks tell the order, from the messages that are shown
    }
    var between = messagesBetween(distance.from(), distance.to());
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
