package hearsay.ui.spacetime.layout;

import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Emphasis;
import hearsay.ui.spacetime.layout.DiagramFrame.LooseEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The layout of the visible message arrows. A [Density] histogram replaces the arrows when there
/// are too many to draw.
final class ArrowLayout {
  /// The maximum number of arrows per pixel of plot width. Denser arrows cannot be told apart.
  private static final double MAX_PER_PIXEL = 0.6;

  /// The minimum gap between the tip of a lost message's arrow and the sender's or receiver's line,
  /// as a fraction of a complete arrow. The gap keeps a lost message from looking delivered.
  private static final double LOSS_MARGIN = 0.15;

  /// The maximum arrow length, in events, for a message whose outcome is unknown.
  private static final double UNKNOWN_STEPS = 3;

  /// The maximum height of an arrow to a hidden node.
  private static final double LOOSE_EM = 1.6;

  /// The height of a stub as a fraction of the distance between lines, and its greatest width.
  private static final double STUB_HEIGHT = 0.4;

  private static final double STUB_EM = 5;

  private final DiagramIndex index;
  private final LayoutRequest request;
  private final Viewport viewport;
  private final Plot plot;
  private final Lanes lanes;
  private final DiagramHighlight highlight;
  private final long first;
  private final long last;
  private final double now;
  private final List<ArrowShape> shapes = new ArrayList<>();
  private final List<LooseEnd> looseEnds = new ArrayList<>();
  private @Nullable ArrowRouter router;
  private @Nullable Density density;
  private int visibleCount;

  ArrowLayout(
      DiagramIndex index,
      LayoutRequest request,
      Plot plot,
      Lanes lanes,
      DiagramHighlight highlight,
      long first,
      long last) {
    this.index = index;
    this.request = request;
    this.viewport = request.viewport();
    this.plot = plot;
    this.lanes = lanes;
    this.highlight = highlight;
    this.first = first;
    this.last = last;
    now = now();
    index.arrows(first, last, arrow -> visibleCount += isShown(arrow) ? 1 : 0);
  }

  /// Returns the axis coordinate at which the arrows of in-flight messages end.
  private double now() {
    var end = index.coordinate(viewport.axis(), request.filter(), index.end() - 1);
    if (viewport.axis() == Axis.ORDER && index.isManual()) {
      return end + 0.5; // also in history, where the latest message would otherwise be vertical
    }
    var moment = DiagramLayout.cursorCoordinate(index, request);
    return request.isPast() ? end : Math.max(end, moment);
  }

  double nowX() {
    return plot.x(viewport, now);
  }

  List<ArrowShape> shapes() {
    return shapes;
  }

  List<LooseEnd> looseEnds() {
    return looseEnds;
  }

  @Nullable Density density() {
    return density;
  }

  int visibleCount() {
    return visibleCount;
  }

  /// @param bending the router that bends arrows, or null to keep them straight
  void layOut(@Nullable ArrowRouter bending) {
    if (visibleCount > MAX_PER_PIXEL * plot.span()) {
      density = new Density(lanes.nodes().size(), plot.span());
      index.arrows(first, last, this::count);
      return;
    }
    router = bending;
    var arrows = new ArrayList<Arrow>();
    index.arrows(first, last, arrows::add);
    // An arrow keeps its course when a later one ends.
    arrows.sort(Comparator.comparingLong(Arrow::endPosition));
    arrows.forEach(this::layOut);
    shapes.sort(Comparator.comparingLong(shape -> shape.arrow().sentPosition()));
  }

  private boolean isShown(Arrow arrow) {
    // A redundant message still creates a happens-before relation, so a highlight reveals it.
    // Clocks leave it out, and so does their highlight.
    return (request.filter().isShown(arrow)
            || isSelected(arrow)
            || (arrow.carriesUpdate()
                && isHighlighted(arrow)
                && !request.labels().in(index).hasClocks()))
        && (lanes.row(arrow.link().from()) >= 0 || lanes.row(arrow.link().to()) >= 0);
  }

  private void count(Arrow arrow) {
    if (!isShown(arrow) || density == null) {
      return;
    }
    var x = arrow.isInFlight() ? plot.x(viewport, now) : endX(arrow);
    var kind =
        switch (arrow.outcome()) {
          case CHANGED, BUFFERED -> Density.Kind.CHANGED;
          case LOST -> Density.Kind.LOST;
          case REDUNDANT, REFUSED, IN_FLIGHT, STALE, UNKNOWN -> Density.Kind.OTHER;
        };
    density.count(kind, lanes.row(arrow.link().to()), x - plot.left());
    if ((isSelected(arrow) || isHighlighted(arrow))
        && shapes.size() < MAX_PER_PIXEL * plot.span()) {
      layOut(arrow);
    }
  }

  private boolean isHighlighted(Arrow arrow) {
    return highlight.isOn() && highlight.of(arrow) != Emphasis.FADED;
  }

  private boolean isSelected(Arrow arrow) {
    return switch (request.selection()) {
      case Selection.Frame frame ->
          frame.sentPosition() == arrow.sentPosition() && frame.key().equals(arrow.key());
      case Selection.Event(var position) ->
          position == arrow.sentPosition() || position == arrow.endPosition();
      case Selection.None _, Selection.Node _, Selection.Direction _ -> false;
    };
  }

  private double endX(Arrow arrow) {
    var filter = request.filter();
    return plot.x(
        viewport,
        viewport.axis() == Axis.ORDER
            ? endOrder(index, filter, arrow)
            : index.coordinate(viewport.axis(), filter, arrow.endPosition(), arrow.endNanos()));
  }

  /// Returns the coordinate on the event-order axis at which a message has its outcome.
  static double endOrder(DiagramIndex index, FrameFilter filter, Arrow arrow) {
    var sent = index.startOrder(filter, arrow);
    var at = index.firstOrder(filter, arrow.endPosition());
    var cut = index.bands().cutThatLost(arrow.endPosition());
    if (cut.isPresent()) {
      at = index.firstOrder(filter, cut.getAsLong()) + DiagramIndex.PARTIAL_STEP;
    } else if (arrow.outcome() == Arrow.Outcome.UNKNOWN) {
      at = Math.min(at, sent + UNKNOWN_STEPS);
    }
    return Math.max(at, sent + DiagramIndex.PARTIAL_STEP);
  }

  /// Returns the axis coordinate at which the arrow starts.
  private double sentAt(Arrow arrow) {
    var filter = request.filter();
    if (viewport.axis() == Axis.ORDER) {
      return index.startOrder(filter, arrow);
    }
    long start = arrow.startPosition();
    long nanos = start < index.begin() ? arrow.sentNanos() : index.nanos(start);
    return index.coordinate(viewport.axis(), filter, start, nanos);
  }

  private void layOut(Arrow arrow) {
    if (!isShown(arrow)) {
      return;
    }
    var from = lanes.row(arrow.link().from());
    var to = lanes.row(arrow.link().to());
    var isScrollable = lanes.isScrollable(from) && lanes.isScrollable(to);
    var hasFrom = canEndAt(from, isScrollable);
    var hasTo = canEndAt(to, isScrollable);
    if (!hasFrom && !hasTo) {
      return;
    }
    var x1 = plot.x(viewport, sentAt(arrow));
    var x2 = arrow.isInFlight() ? Math.max(x1, plot.x(viewport, now)) : endX(arrow);
    var y1 = hasFrom ? lanes.y(from) : looseEndY(to);
    var y2 = hasTo ? lanes.y(to) : looseEndY(from);
    var isInAir =
        (arrow.isManual() || request.labels().isBlank())
            && !arrow.outcome().isDelivered()
            && hasFrom
            && hasTo;
    var start = new Point(x1, y1);
    var end = new Point(x2, y1 + (y2 - y1) * drawnFraction(arrow));
    var outcome = arrow.outcome();
    if (isInAir && request.labels().isStub(arrow)) {
      end = stubEnd(start, to - from);
      // The stub is not dimmed along with a loss that is yet to come.
      outcome = arrow.endPosition() < request.position() ? outcome : Arrow.Outcome.IN_FLIGHT;
    } else if (isInAir) {
      end = new Point(x2, y2 - Math.signum(y2 - y1) * lanes.pitch() / 2);
    }
    var whole =
        router != null && hasFrom && hasTo && (isInAir || arrow.outcome().isDelivered())
            ? router.route(start, end, isInAir)
            : Polyline.of(start, end);
    var course = whole.clippedTo(isScrollable ? plot.below(lanes.scrollAreaTop()) : plot);
    if (course == null) {
      return;
    }
    var hasStart = course.start().equals(whole.start());
    var hasEnd = course.end().equals(whole.end());
    var isEndSeen = hasTo || arrow.outcome() == Arrow.Outcome.LOST;
    if (!hasFrom && hasStart) {
      looseEnds.add(new LooseEnd(start.x(), start.y()));
    }
    if (!isEndSeen && hasEnd) {
      looseEnds.add(new LooseEnd(end.x(), end.y()));
    }
    shapes.add(
        new ArrowShape(
            arrow,
            course,
            request.labels().isBlank() ? neutral(outcome) : outcome,
            hasStart && hasFrom,
            hasEnd && isEndSeen,
            highlight.of(arrow),
            isSelected(arrow)));
  }

  /// Returns the tip of a stub, which is the steeper the more rows its receiver is away.
  private Point stubEnd(Point start, int rows) {
    var width = Math.clamp(nowX() - start.x(), 0, STUB_EM * plot.em());
    return new Point(
        start.x() + width * Math.pow(0.7, Math.abs(rows) - 1),
        start.y() + Integer.signum(rows) * STUB_HEIGHT * lanes.pitch());
  }

  /// Returns an outcome whose style does not tell what the receiver made of the message.
  private static Arrow.Outcome neutral(Arrow.Outcome outcome) {
    return switch (outcome) {
      case CHANGED, BUFFERED, REDUNDANT, REFUSED -> Arrow.Outcome.CHANGED;
      case IN_FLIGHT, STALE -> Arrow.Outcome.IN_FLIGHT;
      case LOST, UNKNOWN -> outcome;
    };
  }

  /// Whether an arrow can end on the given row. Arrows never end on hidden rows. An arrow with one
  /// end on a pinned row cannot have its other end on a row that has scrolled behind the pinned
  /// rows.
  private boolean canEndAt(int row, boolean isScrollable) {
    return row >= 0
        && (isScrollable || !lanes.isScrollable(row) || lanes.y(row) >= lanes.scrollAreaTop());
  }

  /// Returns the y coordinate at which an arrow between `row` and a hidden node is cut off.
  private double looseEndY(int row) {
    return lanes.y(row) + Math.min(0.42 * lanes.pitch(), LOOSE_EM * plot.em());
  }

  /// Returns the fraction of the arrow to draw. The fraction is 0.5 for a message that was lost as
  /// soon as it was sent.
  private double drawnFraction(Arrow arrow) {
    return switch (arrow.outcome()) {
      case CHANGED, BUFFERED, REDUNDANT, REFUSED, UNKNOWN -> 1;
      case IN_FLIGHT, STALE -> {
        var nanos = index.nanos(index.end() - 1);
        yield Math.min(
            1 - LOSS_MARGIN / 2,
            arrow.progress(request.isPast() ? nanos : Math.max(nanos, request.nanos())));
      }
      case LOST ->
          arrow.dueNanos() <= arrow.sentNanos()
              ? 0.5
              : Math.clamp(arrow.progress(arrow.endNanos()), LOSS_MARGIN, 1 - LOSS_MARGIN);
    };
  }
}
