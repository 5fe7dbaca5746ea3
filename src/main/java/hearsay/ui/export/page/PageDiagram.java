package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.LabelText;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.clock.ClockText;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.DiagramPainter;
import hearsay.ui.spacetime.layout.DefaultSpan;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLayout;
import hearsay.ui.spacetime.layout.LabelPlan;
import hearsay.ui.spacetime.layout.Labelling;
import hearsay.ui.spacetime.layout.LaneOptions;
import hearsay.ui.spacetime.layout.LayoutRequest;
import hearsay.ui.spacetime.layout.Viewport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// The space–time diagram of a page: figures from [DiagramLayout], and how far each has been
/// reached.
///
/// A story has a figure for each press, which holds nothing of later presses. A recording has one
/// for each stretch of events.
final class PageDiagram {
  /// The font size in a figure's own units.
  static final int EM = 20;

  /// The bounds of a figure's size, in ems. The largest is still readable on a small slide.
  private static final double MIN_WIDTH = 28;

  private static final double MAX_WIDTH = 60;
  private static final double MIN_HEIGHT = 16;
  private static final double MAX_HEIGHT = 40;

  /// The width that a small phone shows in readable text, in ems.
  private static final double PHONE_WIDTH = 31;

  /// The room for an event and for a line if there are no labels, in ems. Crowded lines get half
  /// the pitch.
  private static final double PLAIN_STEP = 1.2;

  private static final double PLAIN_PITCH = 2.6;

  /// A long recording gets denser figures instead of more.
  private static final int MAX_FIGURES = 60;

  private static final FrameFilter FILTER = FrameFilter.UPDATES;

  /// The same events laid out for one medium.
  private record Drawing(DiagramFrame frame, Viewport viewport) {
    /// Returns where the run stands after an event.
    long x(double reached) {
      var plot = frame.plot();
      return Math.round(Math.clamp(plot.x(viewport, reached + 0.5), plot.left(), plot.right()));
    }
  }

  /// @param narrow replaces a drawing that is too wide for a phone
  private record Figure(int index, Drawing usual, @Nullable Drawing narrow) {}

  private final Recording recording;
  private final boolean isStory;
  private final PagePictures pictures;
  private final DiagramIndex whole;
  private final Pool<ObjectNode> figures = new Pool<>();
  private final Track shown = new Track();
  private DiagramIndex index;
  private @Nullable Figure figure;

  PageDiagram(Recording recording, long last, boolean isStory, PagePictures pictures) {
    this.recording = recording;
    this.isStory = isStory;
    this.pictures = pictures;
    whole = read(recording.journal(), last);
    index = whole;
  }

  private static DiagramIndex read(Journal journal, long to) {
    var index = DiagramReader.readAll(journal, to);
    index.classifyInFlight(journal.snapshotAt(to));
    return index;
  }

  void begin(PagePress press) {
    if (isStory && press.hasDiagram()) {
      index = read(recording.journal(), press.position());
      figure = null;
    }
  }

  /// Follows the run, and returns the event that the message bar describes, if any.
  Optional<LabelledEvent> sample(ClusterSnapshot now, PagePress press, long millis) {
    if (!press.hasDiagram()) {
      return Optional.empty();
    }
    var labels = press.labels();
    double reached = order(index, now.position());
    if (figure == null || reached > figure.usual.viewport.to()) {
      figure = draw(reached, press);
    }
    var place =
        PageJson.object()
            .put("figure", figure.index)
            .put("x", figure.usual.x(reached))
            .put("hasMore", reached < order(index, index.end()));
    if (figure.narrow != null) {
      place.put("narrowX", figure.narrow.x(reached));
    }
    shown.set(millis, place);
    if (press.showsOnlyEvents()
        && !press.hasCards()
        && labels.kind() == EventLabels.NONE
        && !labels.isBlank()) {
      return ClockText.latestUnlabelled(index, FILTER, now);
    }
    boolean isNarrated =
        press.stage().hasDiagram()
            && (labels.kind().isClock() || labels.isBlank() || now.isManual());
    return isNarrated
        ? ClockText.latest(index, FILTER, labels.kind(), labels.isBlank(), now)
        : Optional.empty();
  }

  private static double order(DiagramIndex index, long position) {
    return index.coordinate(Axis.ORDER, FILTER, position - 1);
  }

  private LabelPlan plan(DiagramIndex of, Labelling labels, Viewport viewport) {
    return new LabelPlan(of, FILTER, labels, recording.rows(), viewport);
  }

  private Figure draw(double reached, PagePress press) {
    // No words refer to a recording's labels, so those may shrink where events are dense.
    var medium = isStory ? Labelling.Medium.PAGE : Labelling.Medium.SCREEN;
    var labels = new Labelling(press.labels().kind(), press.labels().isBlank(), medium, isStory);
    var usual = layOut(reached, labels);
    var events =
        usual.frame.events().stream()
            .map(it ->
                PageJson.object()
                    .put("x", Math.round(it.x()))
                    .put("text", describe(it.event(), labels)))
            .toList();
    var legend = usual.frame.waits().isEmpty() ? List.of() : List.of("buffered", "released");
    var json = paint(usual.frame).putPOJO("signs", legend).putPOJO("events", events);
    // A long recording would have to scroll anyway.
    boolean isShort =
        isStory || order(whole, whole.end()) - order(whole, whole.begin()) < DefaultSpan.STEPS;
    Drawing narrow = null;
    var plot = usual.frame.plot();
    if (isShort && !plot.spacing().isEven() && plot.width() > EM * PHONE_WIDTH) {
      narrow = layOut(reached, labels.on(Labelling.Medium.NARROW_PAGE));
      json.set("narrow", paint(narrow.frame));
    }
    return new Figure(figures.indexOf(json), usual, narrow);
  }

  private Drawing layOut(double reached, Labelling labels) {
    double first = Math.max(0, order(whole, whole.begin()));
    double events = order(whole, whole.end()) - first + 1;
    int rows = whole.lifetimes().size();
    double most =
        Math.max(Math.max(DefaultSpan.STEPS, 4.0 * rows), isStory ? 0 : events / MAX_FIGURES);
    double now = order(index, index.end());
    DoubleFunction<Viewport> ofSpan =
        span ->
            new Viewport(
                Axis.ORDER,
                Math.max(first, Math.min(now + 1 - span, isStory ? now : reached - span / 5))
                    - 0.25,
                span,
                false);
    var widest = ofSpan.apply(Math.clamp(events, 2, most));
    var all = plan(whole, labels, widest);
    var viewport = ofSpan.apply(all.spanWithin(widest, MAX_WIDTH));
    boolean isPlain = all.spacing().isEven();
    double width =
        Math.clamp(all.width(viewport) * (isPlain ? PLAIN_STEP : 1), MIN_WIDTH, MAX_WIDTH);
    double height =
        Math.clamp(
            isPlain
                ? Math.max(Math.min(PLAIN_PITCH * rows, MIN_HEIGHT), PLAIN_PITCH / 2 * rows) + 4
                : all.height(width),
            MIN_HEIGHT,
            MAX_HEIGHT);
    // Later events keep their room, so that the earlier ones stay in place.
    var known = plan(index, labels, viewport);
    double spare =
        Math.max(0, all.width(viewport) - known.width(viewport)) / known.spacing().step();
    return layOut(
        new Viewport(Axis.ORDER, viewport.from(), viewport.span() + spare, false),
        labels,
        Math.ceil(EM * width),
        Math.ceil(EM * height));
  }

  private Drawing layOut(Viewport viewport, Labelling labels, double width, double height) {
    long end = index.end();
    var frame =
        DiagramLayout.frame(
            index,
            new LayoutRequest(
                width,
                height,
                EM,
                viewport,
                FILTER,
                LaneOptions.forImage(recording.rows()),
                end,
                index.nanos(end - 1),
                index.wallMillis(end - 1),
                recording.journal().originMillis(),
                false,
                Selection.NONE,
                SelectionState.Highlight.NONE,
                Measure.NONE,
                recording.bookmarks(),
                labels));
    return new Drawing(frame, viewport);
  }

  /// Returns a picture with what the page needs to fit it in: the width of its names, the smallest
  /// font size that must stay readable, and the edges beyond which its margins are empty.
  private ObjectNode paint(DiagramFrame frame) {
    var plot = frame.plot();
    double font = EM;
    double top = plot.top();
    double bottom = plot.bottom();
    for (var label : frame.labels()) {
      font = isStory ? Math.min(font, label.size()) : font;
      top = Math.min(top, label.top());
      bottom = Math.max(bottom, label.bottom());
    }
    var picture =
        pictures.add(
            plot.width(),
            plot.height(),
            surface -> DiagramPainter.paint(surface, frame, PagePictures.PALETTE));
    return PageJson.object()
        .set("picture", picture)
        .put("namesWidth", Math.round(plot.left()))
        .put("smallestFont", font)
        .put("top", Math.max(0, Math.round(top)))
        .put("bottom", Math.round(Math.min(bottom, plot.height())));
  }

  /// Describes an event for screen readers, such as "d, Q receives m1, 3".
  private String describe(DiagramEvent event, Labelling labels) {
    var mark = event.mark();
    boolean hasCaption =
        mark != null
            && (mark.kind() == NodeMark.Kind.OPERATION
                || (mark.step() != null && !labels.isBlank()));
    var parts =
        new ArrayList<>(
            List.of(
                event.name(),
                ClockText.plainAction(index, event),
                mark != null && hasCaption ? mark.text() : ""));
    if (!labels.isBlank()) {
      parts.addAll(new LabelText(index, FILTER, labels.kind()).of(event));
    }
    parts.removeIf(String::isEmpty);
    return String.join(", ", parts);
  }

  long changedMillis() {
    return shown.changedMillis();
  }

  void writeTo(ObjectNode scene) {
    scene.putPOJO("figures", figures.values()).putPOJO("diagram", shown.json());
  }
}
