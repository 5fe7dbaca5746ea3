package hearsay.ui.spacetime.layout;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.causality.Timestamp;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramClocks;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.Interval;
import hearsay.journal.spacetime.LabelText;
import hearsay.journal.spacetime.NodeMark;
import hearsay.journal.steps.StoryBookmarks;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState.Highlight;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.DiagramFrame.BandShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Emphasis;
import hearsay.ui.spacetime.layout.DiagramFrame.EventShape;
import hearsay.ui.spacetime.layout.DiagramFrame.GapShape;
import hearsay.ui.spacetime.layout.DiagramFrame.MarkShape;
import hearsay.ui.spacetime.layout.DiagramFrame.Rail;
import hearsay.ui.spacetime.layout.DiagramFrame.WaitShape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A single layout pass, which turns the visible part of a [DiagramIndex] into a [DiagramFrame].
public final class DiagramLayout {
  /// The minimum width of a shaded band, in pixels. Without a minimum, a pause would have zero
  /// width, because cluster time stops during a pause.
  private static final double NARROWEST_BAND = 4;

  private static final Texts TEXTS = Texts.of(DiagramLayout.class);

  /// The most arrows among which events are drawn and labelled, and arrows are bent.
  private static final int MAX_DETAILED_ARROWS = 160;

  /// The least distance between lines at which events are drawn, in pixels.
  private static final double MIN_DETAILED_PITCH = 12;

  /// The least distance between events at which a bend helps, in pixels.
  private static final double MIN_BENDING_STEP = 16;

  /// The font size in pixels below which crowded labels are dropped instead of shrunk.
  private static final double SMALLEST_LABEL = 12;

  private final DiagramIndex index;
  private final LayoutRequest request;
  private final Viewport viewport;
  private final Labelling labelling;
  private final LabelPlan plan;
  private final Plot plot;
  private final Lanes lanes;
  private final DiagramHighlight highlight;

  /// The first visible journal position. The visible range extends to `last`, inclusive.
  private final long first;

  private final long last;

  private DiagramLayout(DiagramIndex index, LayoutRequest request) {
    this.index = index;
    this.request = request;
    viewport = request.viewport();
    var nodes = index.lifetimes().nodes();
    var order = request.lanes().order();
    labelling = request.labels().in(index);
    plan = new LabelPlan(index, request.filter(), labelling, order, viewport);
    plot = plot(index, request.width(), request.height(), request.em()).spaced(plan.spacing());
    var pitch = plan.spacing().isEven() ? 0 : plan.pitch(plot.width() / plot.em()) * plot.em();
    // On screen, mere captions are not worth scrolling for.
    var keepsPitch = labelling.kind() != EventLabels.NONE || request.lanes().isForImage();
    var externalCount =
        (int) order.shown(nodes).stream().filter(index.lifetimes()::isExternal).count();
    lanes = Lanes.of(nodes, externalCount, plot, request.lanes(), keepsPitch ? pitch : 0);
    highlight = new DiagramHighlight(countedHighlight());
    first = index.firstAt(viewport.axis(), request.filter(), viewport.from());
    last = index.firstAt(viewport.axis(), request.filter(), Math.nextUp(viewport.to())) - 1;
  }

  /// Returns the causal highlight for exactly the events that the clocks count.
  private Highlight countedHighlight() {
    if (labelling.hasClocks() && request.highlight() instanceof Highlight.Cone(var causality)) {
      return index
          .clocks(request.filter())
          .flatMap(clocks -> clocks.at(causality.position()).map(clocks::causality))
          .<Highlight>map(Highlight.Cone::new)
          .orElse(request.highlight());
    }
    return request.highlight();
  }

  public static Plot plot(DiagramIndex index, double width, double height, double em) {
    return Plot.of(width, height, em, longestName(index));
  }

  static int longestName(DiagramIndex index) {
    var titles = index.lifetimes().nodes().stream().map(index::title);
    return titles.mapToInt(String::length).max().orElse(2);
  }

  public static DiagramFrame frame(DiagramIndex index, LayoutRequest request) {
    return new DiagramLayout(index, request).frame();
  }

  private DiagramFrame frame() {
    var arrows = new ArrowLayout(index, request, plot, lanes, highlight, first, last);
    var marks = marks();
    var isDetailed =
        arrows.visibleCount() <= MAX_DETAILED_ARROWS
            && marks.size() <= MAX_DETAILED_ARROWS
            && lanes.pitch() >= MIN_DETAILED_PITCH;
    var events = isDetailed ? events() : List.<EventShape>of();
    var points = new ArrayList<Point>();
    events.forEach(shape -> points.add(new Point(shape.x(), shape.y())));
    marks.forEach(shape -> points.add(new Point(shape.x(), shape.y())));
    var isOrder = viewport.axis() == Axis.ORDER;
    arrows.layOut(isDetailed && isOrder ? router(points) : null);
    // The order is all that counts in a manual run.
    var isTimeless = labelling.hidesTimes() || (isOrder && index.isManual());
    var scale = isTimeless ? new TimeScale(List.of(), "") : TimeScale.of(index, request, plot);
    var flags = labelling.isBlank() ? List.<Flag>of() : flags();
    var bands = bands();
    var isCursorIdle = request.position() >= index.end() && (isTimeless || labelling.hasClocks());
    var cursor = isCursorIdle ? Double.NaN : x(cursorCoordinate(index, request));
    var gaps = gaps();
    var bracket = new MeasureLayout(index, request, plot, lanes).bracket();
    var words = new LabelLayout(plot, lanes, highlight, isVisible(cursor) ? cursor : Double.NaN);
    words.names(selectedNode(), index::title, !labelling.isOnPage());
    words.times(scale, tick -> x(tick.at()));
    words.bracket(bracket);
    words.flags(flags);
    words.gaps(isTimeless ? List.of() : gaps);
    var hasWaits = arrows.density() == null && !labelling.isBlank();
    var waits = hasWaits ? waits(arrows.nowX()) : List.<WaitShape>of();
    var beside = new EventLabelLayout(words, plan.slots(), plot, lanes, labelSize(), points);
    waits.forEach(wait -> beside.avoid(wait.course(), ""));
    var otherMarks = label(events, marks, isDetailed, beside);
    words.bands(bands);
    name(isDetailed ? arrows.shapes() : List.of(), beside);
    words.marks(otherMarks);
    words.densityCaption(arrows.density());
    words.hops(arrows.shapes());
    remarks(!isDetailed || beside.hasDropped()).forEach(words::remark);
    var veil =
        request.isPast() && cursor <= plot.right() ? Math.max(cursor, plot.left()) : Double.NaN;
    return new DiagramFrame(
        plot,
        lanes,
        bands.stream().map(LabelledBand::shape).toList(),
        gaps.stream().map(Gap::shape).toList(),
        rails(),
        arrows.shapes(),
        arrows.looseEnds(),
        marks,
        events,
        arrows.density(),
        scale.ticks().stream().map(tick -> x(tick.at())).toList(),
        flags.stream().map(Flag::x).toList(),
        isVisible(cursor) ? cursor : Double.NaN,
        veil,
        bracket,
        words.placed(veil),
        beside.leaders(),
        waits,
        beside.boxes());
  }

  /// Returns the router for the event-order axis, or null if events are too close for bends.
  private @Nullable ArrowRouter router(List<Point> visible) {
    var spacing = plot.spacing();
    var events = new LinkedHashMap<Point, List<DiagramLabel>>();
    if (spacing.isEven()) {
      visible.forEach(point -> events.put(point, List.of()));
      var step = plot.span() / viewport.span();
      var sheet = new ArrowRouter.Sheet(new Point(0, 0), 1, 1);
      return step < MIN_BENDING_STEP
          ? null
          : new ArrowRouter(sheet, plot, lanes.pitch(), step, events);
    }
    var em = ArrowRouter.EM;
    // An image has one size, so its sheet can have the same proportions.
    var ems = labelling.isForPrint() ? plan.pitch(plot.width() / plot.em()) : plan.pitch(0) + 1;
    // A course is sure to miss the boxes only if the sheet is not distorted.
    var exact = labelSize() / em;
    var pitch = labelling.isBlank() ? lanes.pitch() / exact : Math.rint(ems * em);
    var origin = new Point(x(spacing.places().firstKey()), lanes.y(lanes.pinned()));
    var stretched = plot.span() / spacing.ems(viewport) / em;
    var scale = labelling.isBlank() ? exact : stretched;
    var width = plot.width() / labelSize();
    var sheet = new ArrowRouter.Sheet(origin, scale, lanes.pitch() / pitch);
    for (var site : plan.sites()) {
      var row = lanes.row(site.key().node());
      var at = sheet.fromPlot(new Point(x(site.key().order()), lanes.y(row)));
      events.put(
          at, site.slots().stream().map(it -> plan.slots().label(it, at, em, width)).toList());
    }
    var right = spacing.places().lastEntry().getValue() * em * (stretched / scale);
    var area = new Plot(0, 0, em, 0, 0, right, 0, spacing);
    return new ArrowRouter(sheet, area, pitch, 2 * spacing.step() * em, events);
  }

  /// Returns the font size of the labels, which shrinks if the user leaves them too little room.
  private double labelSize() {
    var fitting = Math.min(plot.em(), (lanes.pitch() + 2) / plan.slots().pitch(0));
    if (!plot.spacing().isEven()) {
      fitting = Math.min(fitting, plot.span() / plot.spacing().ems(viewport) + 1e-6);
    } else if (labelling.kind() != EventLabels.NONE) {
      fitting = 0;
    } else if (labelling.isOnPage()) {
      return plot.em();
    }
    return Math.max(Math.floor(fitting), Math.min(SMALLEST_LABEL, plot.em()));
  }

  private List<EventShape> events() {
    var filter = request.filter();
    var from = index.coordinate(Axis.ORDER, filter, first - 1) - 1;
    var to = index.coordinate(Axis.ORDER, filter, last + 1) + 1;
    var selected = request.selection() instanceof Selection.Event(var position) ? position : -1;
    var shapes = new ArrayList<EventShape>();
    for (var event : DiagramEvent.between(index, filter, from, to)) {
      var x =
          viewport.axis() == Axis.ORDER
              ? x(event.key().order())
              : x(event.first(), index.nanos(event.first())) + shift(event.mark());
      var row = lanes.row(event.node());
      if (isVisible(x)
          && lanes.isVisible(row)
          && event.first() >= index.begin()
          && plan.shows(event)) {
        var emphasis = highlight.of(event.node(), event.position());
        shapes.add(new EventShape(event, x, lanes.y(row), emphasis, event.includes(selected)));
      }
    }
    return shapes;
  }

  /// Fills the slots of events and markers, and returns the markers that have none.
  private List<MarkShape> label(
      List<EventShape> events, List<MarkShape> marks, boolean isDetailed, EventLabelLayout layout) {
    var others = new ArrayList<>(marks);
    others.removeIf(shape -> !plan.hasCaption(shape.mark()));
    for (var shape : events) {
      others.removeIf(other -> other.mark().equals(shape.event().mark()));
      for (var slot : plan.slots().of(shape.event())) {
        if (!slot.isCaption() || shape.emphasis() != Emphasis.FADED) {
          layout.fill(slot, shape);
        }
      }
    }
    if (!isDetailed || plot.spacing().isEven()) {
      return List.copyOf(others);
    }
    others.forEach(it -> layout.fill(plan.slots().of(it.mark()), new Point(it.x(), it.y())));
    return List.of();
  }

  private void name(List<ArrowShape> arrows, EventLabelLayout layout) {
    arrows.forEach(shape -> layout.avoid(shape.course(), name(shape, arrows)));
    // Short arrows have the fewest places for their names.
    for (var shape :
        arrows.stream().sorted(Comparator.comparingDouble(it -> it.course().length())).toList()) {
      var name = name(shape, arrows);
      if (!name.isEmpty()
          && shape.emphasis() != Emphasis.FADED
          && fan(shape, arrows).getFirst().equals(shape)) {
        layout.name(shape, name, labelling.isStub(shape.arrow()));
      }
    }
  }

  private String name(ArrowShape shape, List<ArrowShape> arrows) {
    var texts = new LabelText(index, request.filter(), labelling.kind());
    var name = labelling.isBlank() ? texts.name(shape.arrow()) : texts.of(shape.arrow());
    if (!labelling.isStub(shape.arrow())) {
      return name;
    }
    var receivers =
        fan(shape, arrows).stream()
            .map(it -> it.arrow().link().to())
            .sorted(Comparator.comparingInt(lanes::row))
            .map(index::title)
            .distinct();
    return name + "\n" + TEXTS.get("arrow.to", String.join(", ", receivers.toList()));
  }

  /// Returns the arrows that share a name with this one, tallest first: itself, and the other stubs
  /// of its message with the same direction and outcome.
  private List<ArrowShape> fan(ArrowShape shape, List<ArrowShape> arrows) {
    if (!labelling.isStub(shape.arrow())) {
      return List.of(shape);
    }
    return arrows.stream()
        .filter(it -> labelling.isStub(it.arrow()) && it.outcome() == shape.outcome())
        .filter(it -> it.arrow().name().equals(shape.arrow().name()))
        .filter(it -> (it.y2() > it.y1()) == (shape.y2() > shape.y1()))
        .sorted(Comparator.comparingDouble(it -> -Math.abs(it.y2() - it.y1())))
        .toList();
  }

  /// Returns what a reader needs to know to recount the labels.
  private List<String> remarks(boolean areLabelsMissing) {
    var nodes = index.lifetimes().nodes();
    if (labelling.hasClocks() && nodes.size() > DiagramClocks.MAX_NODES) {
      return List.of(TEXTS.get("labels.too_many", DiagramClocks.MAX_NODES));
    }
    var remarks = new ArrayList<String>();
    if (labelling.kind() != EventLabels.NONE && areLabelsMissing) {
      remarks.add(TEXTS.get("labels.missing"));
    }
    if (labelling.hasClocks()
        && index.clocks(request.filter()).filter(DiagramClocks::startsLate).isPresent()) {
      remarks.add(TEXTS.get("labels.trimmed"));
    }
    if (labelling.hasClocks() && index.hidesDeliveries(request.filter())) {
      remarks.add(TEXTS.get("labels.hidden"));
    }
    if (labelling.hasClocks() && !index.waits().isEmpty() && !labelling.isBlank()) {
      remarks.add(TEXTS.get("labels.buffer"));
    }
    var texts = new LabelText(index, request.filter(), labelling.kind());
    var caveat = texts.caveat();
    if (!caveat.isEmpty()) {
      remarks.add(caveat);
    }
    if (texts.hasVectors() && !nodes.equals(lanes.nodes())) {
      var titles = nodes.stream().map(index::title).toList();
      remarks.add(TEXTS.get("labels.order", Timestamp.text(titles)));
    }
    return List.copyOf(remarks);
  }

  record LabelledBand(BandShape shape, String text, String shortText) {}

  record Gap(GapShape shape, String text) {}

  record Flag(double x, String text) {}

  private double x(double at) {
    return plot.x(viewport, at);
  }

  private double x(long position, long nanos) {
    return x(index.coordinate(viewport.axis(), request.filter(), position, nanos));
  }

  private double x(NodeMark mark) {
    return viewport.axis() == Axis.ORDER
        ? x(index.order(request.filter(), mark))
        : x(mark.position(), mark.atNanos()) + shift(mark);
  }

  /// Returns the offset that sets the first few deliveries of one instant apart on a time axis.
  private double shift(@Nullable NodeMark mark) {
    var step = mark == null ? null : mark.step();
    return step == null ? 0 : Math.min(step.index(), 4) * plot.em();
  }

  /// Lays out the waits in buffers. Each runs beside its node's line, where the fewest arrows are.
  private List<WaitShape> waits(double nowX) {
    var shapes = new ArrayList<WaitShape>();
    for (var wait : index.waits().between(first, last + 1)) {
      var arrival = wait.arrival();
      var row = lanes.row(arrival.node());
      if (!lanes.isVisible(row)) {
        continue;
      }
      var end = wait.end();
      var from = new Point(x(arrival), lanes.y(row));
      var toX = end == null ? Math.max(nowX, from.x() + plot.em()) : x(end);
      var height =
          (1.5 + 0.7 * (wait.level() % 3)) * StrokeStyles.markRadius(plot.em(), lanes.pitch());
      var y = from.y() + plan.slots().outwards(arrival.node()) * height;
      var turn = Math.min(height, (toX - from.x()) / 2);
      var to = new Point(toX, end != null && end.isEvent() ? from.y() : y);
      var course =
          Polyline.of(from, new Point(from.x() + turn, y), new Point(toX - turn, y), to)
              .rounded()
              .clippedTo(plot);
      if (course != null) {
        var author = arrival.requireStep().operation().author().name();
        shapes.add(new WaitShape(course, author, highlight.of(arrival)));
      }
    }
    return shapes;
  }

  private double clampToPlot(double x) {
    return Math.clamp(x, plot.left(), plot.right());
  }

  private boolean isVisible(double x) {
    return x >= plot.left() && x <= plot.right();
  }

  /// Returns the axis coordinate of the time cursor. On the event-order axis, the cursor lies
  /// between two events.
  public static double cursorCoordinate(DiagramIndex index, LayoutRequest request) {
    var at = index.coordinate(request.viewport().axis(), request.filter(), request.position() - 1);
    return switch (request.viewport().axis()) {
      case TIME -> Math.max((double) request.nanos(), at);
      case BUSY_TIME ->
          Math.max(index.idlePeriods(request.filter()).at((double) request.nanos()), at);
      case ORDER -> at + 0.5;
    };
  }

  private List<Rail> rails() {
    var rails = new ArrayList<Rail>();
    for (var row = 0; row < lanes.nodes().size(); row++) {
      if (lanes.isVisible(row)) {
        for (var interval : index.lifetimes().of(lanes.nodes().get(row))) {
          rail(rails, row, interval);
        }
      }
    }
    return rails;
  }

  private void rail(List<Rail> rails, int row, Interval interval) {
    var from = x(interval.fromPosition(), interval.fromNanos());
    var to = interval.isOpen() ? plot.right() : x(interval.toPosition(), interval.toNanos());
    var node = lanes.nodes().get(row);
    if (!highlight.isOn() || interval.kind() != Interval.Kind.RUNNING) {
      rail(rails, row, interval, from, to, Emphasis.PLAIN);
      return;
    }
    var past = highlight.pastUpTo(node);
    var future = highlight.futureFrom(node);
    var pastX = past < 0 ? from : Math.clamp(x(past, index.nanos(past)), from, Math.max(from, to));
    var futureX =
        future == Long.MAX_VALUE
            ? to
            : Math.clamp(
                viewport.axis() == Axis.ORDER
                    ? x(index.firstOrder(request.filter(), future))
                    : x(future, index.nanos(future)),
                from,
                Math.max(from, to));
    rail(rails, row, interval, from, pastX, Emphasis.PAST);
    rail(rails, row, interval, pastX, futureX, Emphasis.FADED);
    rail(rails, row, interval, futureX, to, highlight.after());
  }

  private void rail(
      List<Rail> rails, int row, Interval interval, double from, double to, Emphasis emphasis) {
    if (to > plot.left() && from < plot.right() && to > from) {
      rails.add(
          new Rail(lanes.y(row), clampToPlot(from), clampToPlot(to), interval.kind(), emphasis));
    }
  }

  private List<LabelledBand> bands() {
    var placed = new ArrayList<LabelledBand>();
    for (var band : index.bands().bands()) {
      var from = x(band.fromPosition(), band.fromNanos());
      var to =
          Math.max(
              from + NARROWEST_BAND,
              band.isOpen() ? plot.right() : x(band.toPosition(), band.toNanos()));
      if (to > plot.left() && from < plot.right()) {
        placed.add(
            new LabelledBand(
                new BandShape(band.kind(), clampToPlot(from), clampToPlot(to)),
                band.text(index::title),
                band.shortText(index::title)));
      }
    }
    return placed;
  }

  private List<Gap> gaps() {
    if (viewport.axis() != Axis.BUSY_TIME) {
      return List.of();
    }
    return index.idlePeriods(request.filter()).all().stream()
        .filter(gap -> x(gap.to()) > plot.left() && x(gap.from()) < plot.right())
        .map(gap ->
            new Gap(
                new GapShape(clampToPlot(x(gap.from())), clampToPlot(x(gap.to()))),
                TimeFormat.span(gap.millis() * 1_000_000)))
        .toList();
  }

  private List<MarkShape> marks() {
    var shapes = new ArrayList<MarkShape>();
    var selected = request.selection() instanceof Selection.Event(var position) ? position : -1;
    index.marks(
        first,
        last + 1, // an arrival may be in view although its last delivery is not
        mark -> {
          var x = x(mark);
          var row = lanes.row(mark.node());
          if (isVisible(x)
              && lanes.isVisible(row)
              && shapes.size() < plot.span()
              && !labelling.hides(mark)) {
            var isSelected = mark.position() == selected;
            shapes.add(new MarkShape(mark, x, lanes.y(row), highlight.of(mark), isSelected));
          }
        });
    return shapes;
  }

  /// Returns the flags of the visible bookmarks. Among bookmarks with the same x coordinate, this
  /// method prefers the latest one that is not after the displayed time.
  private List<Flag> flags() {
    var byPlace = new TreeMap<Double, Flag>();
    request.bookmarks().stream()
        .filter(mark -> mark.position() >= index.begin() && mark.position() <= index.end())
        .filter(mark -> !repeatsEvent(mark))
        .sorted(Comparator.comparingLong(Bookmark::position))
        .forEach(mark -> {
          var flag = flag(mark);
          if (mark.position() <= request.position() || !byPlace.containsKey(flag.x())) {
            byPlace.put(flag.x(), flag);
          }
        });
    return byPlace.values().stream().filter(flag -> isVisible(flag.x())).toList();
  }

  /// In manual mode, the events already show a story's short steps.
  private boolean repeatsEvent(Bookmark mark) {
    return index.isManual()
        && StoryBookmarks.isShortStep(
            mark.name(),
            name ->
                index.lifetimes().nodes().stream()
                    .map(index::title)
                    .anyMatch(ProcessNames.spaced(name)::equals));
  }

  private Flag flag(Bookmark mark) {
    var entry = mark.position() - 1;
    var half = viewport.axis() == Axis.ORDER ? 0.5 : 0;
    return new Flag(
        x(index.coordinate(viewport.axis(), request.filter(), entry) + half), mark.name());
  }

  private @Nullable String selectedNode() {
    return request.selection() instanceof Selection.Node(var name) ? name : null;
  }
}
