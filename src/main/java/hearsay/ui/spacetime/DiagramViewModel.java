package hearsay.ui.spacetime;

import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.spacetime.layout.DefaultSpan;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramHits;
import hearsay.ui.spacetime.layout.DiagramLayout;
import hearsay.ui.spacetime.layout.DiagramMoment;
import hearsay.ui.spacetime.layout.LabelPlan;
import hearsay.ui.spacetime.layout.Labelling;
import hearsay.ui.spacetime.layout.LaneOptions;
import hearsay.ui.spacetime.layout.LayoutRequest;
import hearsay.ui.spacetime.layout.Viewport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The view state of the space–time diagram: viewport, message filter, labels and line spacing.
final class DiagramViewModel {
  /// The number of JavaFX pulses for which a layout is reused while messages are in flight. Layouts
  /// of dense diagrams are reused for longer, because they are slow to draw.
  private static final int REUSE_PULSES = 2;

  private static final int REUSE_PULSES_DENSE = 5;

  private static final int REUSE_PULSES_IDLE = 30;

  /// The largest fraction of the viewport that may show idle time after the last event. This limit
  /// keeps the last event from scrolling out of view.
  private static final double MAX_IDLE_FRACTION = 0.75;

  private static final double MAX_SPACING = 40;

  /// The side of a square diagram, in lines of its usual text.
  private static final double LINES_OF_TEXT = 25;

  /// The limits of the usual font size, in pixels.
  private static final double SMALLEST_EM = 12;

  private static final double LARGEST_EM = 36;

  /// The font size in pixels up to which labels grow in a small diagram, if they have the room.
  private static final double ROOMY_EM = 24;

  /// How much smaller than usual the labels may become before the diagram scrolls sideways.
  private static final double CROWDED_TEXT = 0.6;

  /// The height in ems of a bare line, of one with the captions of a manual run, and of the
  /// margins.
  private static final double LINE_EM = 1.6;

  private static final double CAPTIONED_LINE_EM = 2.2;
  private static final double MARGINS_EM = 4;

  private Viewport viewport = new Viewport(Axis.ORDER, 0, DefaultSpan.STEPS, true);
  private FrameFilter filter = FrameFilter.UPDATES;
  private Labelling labels = Labelling.NONE;
  private double spacing = 1;

  private double scroll;

  /// Whether the user has chosen an axis or zoom level. If so, automatic zooming is turned off.
  private boolean isUserAdjusted;

  /// Whether the mouse is over the diagram. If so, automatic scrolling is suspended.
  private boolean isHovered;

  private long laidOutEnd;
  private double laidOutEm;

  /// The axis coordinate of the last event that passes the message filter.
  private double latestAt;

  /// The axis coordinate of the displayed time.
  private double momentAt;

  private int reusedPulses;

  private boolean isDirty;

  private DiagramMoment shownMoment = DiagramMoment.NONE;
  private @Nullable DiagramIndex index;
  private @Nullable DiagramFrame frame;

  Viewport viewport() {
    return viewport;
  }

  FrameFilter filter() {
    return filter;
  }

  void setLabels(Labelling chosen) {
    isDirty = true;
    labels = chosen;
  }

  /// Whether the journal entry at `position` stands for an event of a manual run.
  boolean isManualEvent(long position) {
    if (index == null || !index.isManual()) {
      return false;
    }
    var order = index.firstOrder(filter, position);
    return DiagramEvent.between(index, filter, order, order).stream()
        .anyMatch(event -> event.position() == position);
  }

  /// Returns the usual font size in pixels. It depends only on the diagram's size, so the text is
  /// large on any large stage, and projector mode cannot take room from the lines.
  static double usualEm(double width, double height) {
    var em = Math.floor(Math.sqrt(width * height) / LINES_OF_TEXT);
    return Math.clamp(em, SMALLEST_EM, LARGEST_EM);
  }

  /// Lays out the diagram, or returns the previous layout if it can be reused.
  ///
  /// @param usualEm the font size in pixels where there is room for it; see [#usualEm]
  /// @param outputScale physical pixels per logical pixel
  DiagramFrame frame(
      DiagramIndex newIndex,
      DiagramMoment moment,
      double width,
      double height,
      double usualEm,
      double outputScale) {
    var last = frame;
    if (last != null
        && index == newIndex
        && canReuse(newIndex, last, moment)
        && last.plot().width() == width
        && last.plot().height() == height
        && laidOutEm == usualEm) {
      reusedPulses++;
      return last;
    }
    reusedPulses = 0;
    isDirty = false;
    if (!moment.focus().selection().equals(shownMoment.focus().selection())) {
      reveal(moment.focus().selection());
    }
    var traced = moment.traced();
    boolean isNewTrace = traced >= 0 && traced != shownMoment.traced();
    shownMoment = moment;
    laidOutEnd = newIndex.end();
    laidOutEm = usualEm;
    if (index != newIndex) {
      index = newIndex;
      // Reset the zoom for a new run.
      viewport =
          new Viewport(viewport.axis(), 0, DefaultSpan.of(viewport.axis(), newIndex, filter), true);
      isUserAdjusted = viewport.axis() != Axis.ORDER;
    }
    if (!isUserAdjusted && !isHovered) {
      var span =
          (moment.isLive() || moment.isAtEndOf(newIndex) || newIndex.isManual())
                  && viewport.isFollowing()
              ? DefaultSpan.ofLastBurst(newIndex, filter)
              : Math.max(viewport.span(), DefaultSpan.of(Axis.ORDER, newIndex, filter));
      viewport = new Viewport(Axis.ORDER, viewport.from(), span, viewport.isFollowing());
    }
    var from = viewport.from();
    autoScroll(newIndex, moment);
    var plan = new LabelPlan(newIndex, filter, labels, moment.focus().lines(), viewport);
    var em = fontSize(plan, width, height, usualEm);
    if (!isUserAdjusted && !plan.spacing().isEven()) {
      var span = plan.spanWithin(viewport, width / em);
      viewport = new Viewport(Axis.ORDER, from, span, viewport.isFollowing());
      autoScroll(newIndex, moment);
    }
    var plot = DiagramLayout.plot(newIndex, width, height, em);
    if (isNewTrace && newIndex.coordinate(viewport.axis(), filter, traced) < viewport.from()) {
      show(traced);
    }
    var visible = viewport.isFollowing() ? viewport.snapped(plot.span() * outputScale) : viewport;
    var made = DiagramLayout.frame(newIndex, request(moment, visible, width, height, em));
    scroll = made.lanes().scroll();
    spacing = Math.max(spacing, made.lanes().minSpacing());
    frame = made;
    return made;
  }

  /// Returns the font size in pixels, which is as large as the labels in view allow.
  private double fontSize(LabelPlan plan, double width, double height, double usual) {
    var smallest = Math.min(usual, SMALLEST_EM);
    if (plan.spacing().isEven()) {
      var fitting = Math.floor(height / (LINE_EM * nodes().size() + MARGINS_EM));
      return Math.clamp(fitting, smallest, usual);
    }
    var least = Math.max(Math.floor(CROWDED_TEXT * usual), smallest);
    var across = Math.clamp(width / plan.width(viewport), least, Math.max(usual, ROOMY_EM));
    var captioned = CAPTIONED_LINE_EM * nodes().size() + MARGINS_EM;
    var down = height / (labels.kind() == EventLabels.NONE ? captioned : plan.height(0));
    return Math.max(Math.floor(Math.min(across, down)), smallest);
  }

  private boolean canReuse(DiagramIndex source, DiagramFrame last, DiagramMoment moment) {
    // An idle window pulses only once a second.
    var isOld = moment.wallMillis() / 1_000 != shownMoment.wallMillis() / 1_000;
    if (isDirty || !moment.isJustLater(shownMoment) || (isOld && viewport.axis() == Axis.TIME)) {
      return false;
    }
    var isStill =
        viewport.axis() == Axis.ORDER && laidOutEnd == source.end() && !last.hasMessagesInFlight();
    return reusedPulses
        < (isStill
            ? REUSE_PULSES_IDLE
            : last.density() == null ? REUSE_PULSES : REUSE_PULSES_DENSE);
  }

  private LayoutRequest request(
      DiagramMoment moment, Viewport visible, double width, double height, double em) {
    return new LayoutRequest(
        width,
        height,
        em,
        visible,
        filter,
        new LaneOptions(moment.focus().lines(), spacing, scroll),
        moment.position(),
        moment.nanos(),
        moment.wallMillis(),
        moment.originMillis(),
        !moment.isLive(),
        moment.focus().selection(),
        moment.focus().highlight(),
        moment.focus().measure(),
        moment.bookmarks(),
        labels);
  }

  /// Scrolls to follow the newest events of the live cluster. While the user views history, this
  /// method keeps the time cursor visible instead.
  private void autoScroll(DiagramIndex source, DiagramMoment moment) {
    var request = request(moment, viewport, 1, 1, 1);
    var at = DiagramLayout.cursorCoordinate(source, request);
    momentAt = at;
    latestAt = source.coordinate(viewport.axis(), filter, source.lastShown(filter));
    if (viewport.isFollowing() && moment.isLive()) {
      if (!isHovered) {
        var furthest = latestAt + MAX_IDLE_FRACTION * viewport.span();
        viewport =
            viewport.at(
                Math.min(at, furthest), source.coordinate(viewport.axis(), filter, source.begin()));
      }
    } else if (!moment.isLive() && (viewport.isFollowing() || moment.isJump())) {
      var first = source.coordinate(viewport.axis(), filter, source.begin());
      // A step back moves nothing while the cursor stays in view.
      viewport = moment.isAtEndOf(source) ? viewport.at(at, first) : viewport.showing(at);
      if (!isUserAdjusted) {
        var end = source.coordinate(viewport.axis(), filter, source.end() - 1);
        viewport = viewport.between(first, end + 0.5);
      }
    }
  }

  void invalidate() {
    isDirty = true;
  }

  /// Switches the axis while keeping roughly the same events in view.
  void setAxis(Axis axis) {
    isDirty = true;
    momentAt = 0;
    var old = viewport;
    isUserAdjusted = true;
    if (axis == old.axis() || index == null) {
      return;
    }
    if (old.isFollowing()) {
      viewport = new Viewport(axis, 0, DefaultSpan.of(axis, index, filter), true);
    } else {
      convertViewport(old, filter, axis, filter);
    }
  }

  void show(FrameFilter frames) {
    isDirty = true;
    var old = filter;
    filter = frames;
    if (viewport.axis() == Axis.ORDER && !viewport.isFollowing()) {
      convertViewport(viewport, old, Axis.ORDER, frames);
    }
  }

  private void convertViewport(
      Viewport old, FrameFilter oldFilter, Axis axis, FrameFilter newFilter) {
    if (index != null) {
      var first = index.firstAt(old.axis(), oldFilter, old.from());
      var last = index.firstAt(old.axis(), oldFilter, old.to());
      viewport =
          new Viewport(axis, 0, 1, false)
              .fitted(
                  index.coordinate(axis, newFilter, first),
                  index.coordinate(axis, newFilter, last));
    }
  }

  /// Multiplies the visible span by `factor`, keeping the point at pixel `x` in place.
  void zoom(double factor, double x) {
    isDirty = true;
    isUserAdjusted = true;
    var plot = frame == null ? null : frame.plot();
    var around = plot == null ? 0.5 : Math.clamp((x - plot.left()) / plot.span(), 0, 1);
    // Zooming in on the mouse position stops following the present.
    viewport = viewport.following(viewport.isFollowing() && !(isHovered && factor < 1));
    viewport = viewport.zoomed(factor, around);
    if (index != null && factor > 1 && !(viewport.isFollowing() && shownMoment.isLive())) {
      viewport = viewport.within(whole(index));
    }
  }

  void pan(double dx, double dy) {
    if (frame == null) {
      return;
    }
    isDirty = true;
    scroll -= dy;
    if (dx != 0) {
      isUserAdjusted = true;
      viewport = viewport.panned(-dx / frame.plot().span());
    }
  }

  /// Multiplies the line spacing by `factor`, keeping the point at pixel `y` in place.
  void scaleSpacing(double factor, double y) {
    if (frame == null) {
      return;
    }
    isDirty = true;
    var wider = Math.clamp(spacing * factor, frame.lanes().minSpacing(), MAX_SPACING);
    var below = y - frame.plot().top();
    scroll = (scroll + below) * wider / spacing - below;
    spacing = wider;
  }

  void fit() {
    if (index != null) {
      isDirty = true;
      isUserAdjusted = true;
      spacing = 1;
      viewport = whole(index);
    }
  }

  private Viewport whole(DiagramIndex source) {
    var last = source.coordinate(viewport.axis(), filter, source.end() - 1);
    return viewport.fitted(
        source.coordinate(viewport.axis(), filter, source.begin()), Math.max(last, momentAt));
  }

  /// Zooms to the journal positions `from` through `to`, inclusive.
  void fit(long from, long to) {
    if (index != null) {
      isDirty = true;
      isUserAdjusted = true;
      var axis = viewport.axis();
      viewport =
          viewport.fitted(index.coordinate(axis, filter, from), index.coordinate(axis, filter, to));
    }
  }

  boolean hasIdlePeriods() {
    return index != null && !index.idlePeriods(filter).all().isEmpty();
  }

  List<DiagramControls.Sign> legend() {
    return index == null
        ? List.of()
        : DiagramControls.signs(filter, index).stream()
            .limit(labels.isBlank() ? 1 : Long.MAX_VALUE)
            .toList();
  }

  /// Returns all nodes, including those whose lines are hidden.
  List<String> nodes() {
    return index == null ? List.of() : index.lifetimes().nodes();
  }

  private void reveal(Selection selection) {
    if (frame != null && selection instanceof Selection.Node(var name)) {
      var row = frame.lanes().row(name);
      scroll = row < 0 ? scroll : frame.lanes().scrollTo(row);
    }
  }

  @Nullable DiagramFrame frame() {
    return frame;
  }

  void show(long position) {
    if (index != null) {
      isDirty = true;
      viewport =
          viewport.following(false).showing(index.coordinate(viewport.axis(), filter, position));
    }
  }

  void setHovered(boolean isPointedAt) {
    isDirty |= isHovered && !isPointedAt;
    isHovered = isPointedAt;
  }

  boolean isBehind() {
    return !viewport.isFollowing() || (isHovered && latestAt > viewport.to());
  }

  void follow() {
    isDirty = true;
    isHovered = false;
    viewport = viewport.following(true);
  }

  /// Returns the visible range of the journal, or null before the first layout.
  SpaceTimeView.@Nullable VisibleRange visibleRange() {
    return index == null
        ? null
        : new SpaceTimeView.VisibleRange(
            index.firstAt(viewport.axis(), filter, viewport.from()),
            index.firstAt(viewport.axis(), filter, Math.nextUp(viewport.to())),
            new OffscreenDiagramView.DisplayOptions(
                viewport.axis(), filter, shownMoment.focus().measure(), labels));
  }

  DiagramHits.@Nullable Hit hit(double x, double y) {
    return frame == null ? null : DiagramHits.at(frame, x, y);
  }
}
