package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.analysis.EventLabels;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLayout;
import hearsay.ui.spacetime.layout.LaneOptions;
import hearsay.ui.spacetime.layout.LayoutRequest;
import hearsay.ui.spacetime.layout.Viewport;
import java.util.List;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// An offscreen space–time diagram for exporting a range of the journal. The caller must place
/// [#region] in a scene of its own. Use this class only on the JavaFX application thread.
public final class OffscreenDiagramView {
  private static final Texts TEXTS = Texts.of(OffscreenDiagramView.class);

  public record DisplayOptions(Axis axis, FrameFilter filter, Measure measure, EventLabels labels) {
    public static final DisplayOptions DEFAULT =
        new DisplayOptions(Axis.ORDER, FrameFilter.UPDATES, Measure.NONE, EventLabels.NONE);

    public DisplayOptions withLabels(EventLabels chosen) {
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
  private final Palette colors;
  private final DiagramPane pane = new DiagramPane();

  /// Creates a diagram of the journal positions `from` (inclusive) to `to` (exclusive), with the
  /// given size in pixels.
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
    this.width = width;
    this.height = height;
    index = DiagramReader.readAll(journal, to);
    // Otherwise messages still in flight at the end would look like updates in earlier images.
    index.classifyInFlight(journal.snapshotAt(index.end()));
    var first = index.coordinate(look.axis(), look.filter(), from);
    // A waiting message ends half a step after the last event, whose label also needs room.
    var isRoomy =
        look.axis() == Axis.ORDER && (index.isManual() || look.labels() != EventLabels.NONE);
    var last = index.coordinate(look.axis(), look.filter(), to - 1) + (isRoomy ? 0.5 : 0);
    viewport = new Viewport(look.axis(), 0, 1, false).fitted(first, last);
    colors = Palette.of(isDark);
    LocalizedBindings.bind(pane.accessibleTextProperty(), () -> TEXTS.get("picture"));
  }

  /// Draws the diagram and dims the events from journal position `at` onwards. The diagram's first
  /// event is never dimmed.
  public void show(long at) {
    pane.show(frame(at), colors, 1);
  }

  public DiagramFrame frame(long at) {
    var position = Math.clamp(at, Math.min(from + 1, index.end()), index.end());
    index.classifyInFlight(journal.snapshotAt(position));
    return DiagramLayout.frame(
        index,
        new LayoutRequest(
            width,
            height,
            em(),
            viewport,
            look.filter(),
            new LaneOptions(lines, 0, 0), // fit all lines, since an image cannot scroll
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

  private double em() {
    var usual = height / Math.max(20, 5 + 1.4 * journal.latest().nodes().size());
    if (look.axis() == Axis.ORDER && (index.isManual() || look.labels() != EventLabels.NONE)) {
      return DiagramLayout.fontSize(index, viewport, width, height, 14);
    }
    return Math.clamp(usual, 12, 24);
  }

  public Region region() {
    pane.setMinSize(width, height);
    return pane;
  }

  public static Region legend(FrameFilter filter, DiagramIndex index) {
    var legend = new HBox();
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
