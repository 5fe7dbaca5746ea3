package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.clock.ClockText;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLabel;
import hearsay.ui.spacetime.layout.DiagramLayout;
import hearsay.ui.spacetime.layout.LabelPlan;
import hearsay.ui.spacetime.layout.Labelling;
import hearsay.ui.spacetime.layout.LaneOptions;
import hearsay.ui.spacetime.layout.LayoutRequest;
import hearsay.ui.spacetime.layout.Viewport;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Rectangle2D;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;

/// An offscreen space–time diagram for exporting a range of the journal. The caller must place
/// [#region] in a scene of its own. Use this class only on the JavaFX application thread.
public final class OffscreenDiagramView {
  private static final Texts TEXTS = Texts.of(OffscreenDiagramView.class);

  /// The font size of a figure that chooses its own size, and the limits in a given size, in
  /// pixels.
  private static final double USUAL_EM = 20;

  private static final double SMALLEST_LABELLED_EM = 5;
  private static final double SMALLEST_EM = 12;
  public static final double LARGEST_EM = 24;

  /// The limits of the size that a figure chooses, in pixels. A long run gets the usual width.
  private static final double LEAST_WIDTH = 760;

  public static final double USUAL_WIDTH = 1_280;
  private static final double LARGEST_SIDE = 7_500;

  /// A font size of 7 pt, and the widest figure that fits on an upright page.
  private static final double READABLE_EM_CM = 0.247;

  private static final double PAGE_CM = 18;

  public record DisplayOptions(Axis axis, FrameFilter filter, Measure measure, Labelling labels) {
    public static final DisplayOptions DEFAULT =
        new DisplayOptions(Axis.ORDER, FrameFilter.UPDATES, Measure.NONE, Labelling.NONE);

    public DisplayOptions withLabels(Labelling chosen) {
      return new DisplayOptions(axis, filter, measure, chosen);
    }
  }

  private final Journal journal;
  private final DiagramIndex index;
  private final RowOrder lines;
  private final List<Bookmark> bookmarks;
  private final DisplayOptions look;
  private final Viewport viewport;
  private final long from;
  private final double width;
  private final double height;
  private final double em;
  private final Palette colors;
  private final DiagramPane pane = new DiagramPane();

  /// Creates a diagram of the journal positions `from` (inclusive) to `to` (exclusive), with the
  /// given size in pixels. A side of 0 becomes as long as the content needs.
  public OffscreenDiagramView(
      Journal journal,
      RowOrder lines,
      List<Bookmark> bookmarks,
      long from,
      long to,
      DisplayOptions look,
      boolean isDark,
      double width,
      double height) {
    this.journal = journal;
    this.lines = lines;
    this.bookmarks = List.copyOf(bookmarks);
    this.look = look;
    this.from = from;
    index = DiagramReader.readAll(journal, to);
    // Otherwise messages still in flight at the end would look like updates in earlier images.
    index.classifyInFlight(journal.snapshotAt(index.end()));
    var first = index.coordinate(look.axis(), look.filter(), from);
    // A waiting message ends half a step after the last event, whose label also needs room.
    var lead = look.axis() == Axis.ORDER ? 0.5 : 0;
    var last = index.coordinate(look.axis(), look.filter(), to - 1) + lead;
    var padded = new Viewport(look.axis(), 0, 1, false).fitted(first, last);
    var plan = new LabelPlan(index, look.filter(), look.labels(), lines, padded);
    if (plan.spacing().isEven()) {
      var rows = 5 + 1.4 * journal.latest().nodes().size();
      viewport = padded;
      this.width = width > 0 ? width : USUAL_WIDTH;
      this.height = height > 0 ? height : Math.min(Math.max(640, 14 * rows), LARGEST_SIDE);
      em = Math.clamp(this.height / Math.max(20, rows), SMALLEST_EM, LARGEST_EM);
    } else {
      viewport = new Viewport(Axis.ORDER, first - 0.25, last - first + 0.5, false);
      var ems = plan.width(viewport);
      var fitting =
          Math.min(
              (width > 0 ? width : LARGEST_SIDE) / ems,
              (height > 0 ? height : LARGEST_SIDE) / plan.height(ems));
      var smallest = plan.isLabelled() ? SMALLEST_LABELLED_EM : SMALLEST_EM;
      em = Math.clamp(Math.floor(fitting), smallest, width > 0 ? LARGEST_EM : USUAL_EM);
      this.width = width > 0 ? width : Math.clamp(Math.ceil(ems * em), LEAST_WIDTH, LARGEST_SIDE);
      this.height = height > 0 ? height : Math.ceil(plan.height(this.width / em) * em);
    }
    colors = Palette.of(isDark);
    LocalizedBindings.bind(pane.accessibleTextProperty(), () -> TEXTS.get("picture"));
  }

  /// Lays out a whole run without its bookmarks. A side of 0 becomes as long as the run needs.
  public static DiagramFrame whole(
      Recording recording, Labelling labels, double width, double height) {
    var journal = recording.journal();
    var look = DisplayOptions.DEFAULT.withLabels(labels);
    return new OffscreenDiagramView(
            journal,
            recording.rows(),
            List.of(),
            journal.begin(),
            journal.end(),
            look,
            false,
            width,
            height)
        .frame(journal.end());
  }

  /// Draws the diagram and dims the events from journal position `at` onwards. The diagram's first
  /// event is never dimmed.
  public void show(long at) {
    pane.show(frame(at), colors, 1);
  }

  /// Like [#show], but leaves out those events.
  public void showUpTo(long at) {
    pane.show(frame(DiagramReader.readAll(journal, at), at), colors, 1);
  }

  /// Returns the last event before journal position `at`, if the labels are clocks.
  public Optional<LabelledEvent> latestEvent(long at) {
    return ClockText.latest(
        index, look.filter(), look.labels().kind(), false, journal.snapshotAt(at));
  }

  public DiagramFrame frame(long at) {
    return frame(index, at);
  }

  private DiagramFrame frame(DiagramIndex index, long at) {
    var position = Math.clamp(at, Math.min(from + 1, index.end()), index.end());
    index.classifyInFlight(journal.snapshotAt(position));
    return DiagramLayout.frame(
        index,
        new LayoutRequest(
            width,
            height,
            em,
            viewport,
            look.filter(),
            LaneOptions.forImage(lines),
            position,
            index.nanos(position - 1),
            index.wallMillis(position - 1),
            journal.originMillis(),
            position < index.end(),
            Selection.NONE,
            SelectionState.Highlight.NONE,
            look.measure(),
            bookmarks,
            look.labels()));
  }

  /// Returns the part of the diagram that is left without the empty room above and below it.
  public static Rectangle2D content(DiagramFrame frame) {
    var plot = frame.plot();
    var top = frame.labels().stream().mapToDouble(DiagramLabel::top).min().orElse(0);
    var bottom =
        frame.labels().stream().mapToDouble(DiagramLabel::bottom).max().orElse(plot.height());
    var y = Math.max(0, Math.floor(top - plot.em()));
    return new Rectangle2D(
        0, y, plot.width(), Math.min(plot.height(), Math.ceil(bottom + plot.em())) - y);
  }

  /// Returns what a teacher must know before printing a labelled figure; empty if all is well.
  public String warning() {
    var labels = look.labels();
    if (labels.kind() == EventLabels.NONE && !labels.isBlank()) {
      return "";
    }
    var flaw = flaw(frame(index.end()));
    var centimetres = Math.round(width / em * READABLE_EM_CM);
    return flaw.isEmpty() && centimetres > PAGE_CM ? TEXTS.get("picture.wide", centimetres) : flaw;
  }

  /// Returns what is wrong with a figure at any scale; empty if nothing is.
  public static String flaw(DiagramFrame frame) {
    var missing = TEXTS.get("labels.missing");
    if (frame.labels().stream().anyMatch(it -> it.text().contains(missing))) {
      return TEXTS.get("picture.small");
    }
    return frame.hasCrossedBox() ? TEXTS.get("picture.crossed") : "";
  }

  public Region region() {
    pane.setMinSize(width, height);
    return pane;
  }

  public static Region legend(FrameFilter filter, DiagramIndex index) {
    var legend = new FlowPane();
    legend.getStyleClass().add("diagram-legend");
    legend
        .getChildren()
        .setAll(
            DiagramControls.signs(filter, index).stream()
                .map(DiagramControls.Sign::label)
                .toList());
    return legend;
  }
}
