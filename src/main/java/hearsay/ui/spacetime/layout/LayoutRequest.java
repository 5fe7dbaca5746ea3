package hearsay.ui.spacetime.layout;

import hearsay.journal.Bookmark;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import java.util.List;

/// The inputs of a layout pass. The time components have the same meaning as in [DiagramMoment].
///
/// @param em the font size in pixels
/// @param position the journal position of the first event after the displayed time
/// @param isPast whether the events after the displayed time are dimmed
public record LayoutRequest(
    double width,
    double height,
    double em,
    Viewport viewport,
    FrameFilter filter,
    LaneOptions lanes,
    long position,
    long nanos,
    long wallMillis,
    long originMillis,
    boolean isPast,
    Selection selection,
    SelectionState.Highlight highlight,
    Measure measure,
    List<Bookmark> bookmarks,
    Labelling labels) {
  public LayoutRequest {
    bookmarks = List.copyOf(bookmarks);
  }
}
