package hearsay.ui.spacetime.layout;

import hearsay.journal.Bookmark;
import hearsay.journal.RowOrder;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.selection.SelectionState.Highlight;
import java.util.List;

/// The displayed point in time, together with the current selection and the bookmarks.
///
/// @param nanos the displayed time on the cluster clock
/// @param wallMillis the displayed time on the wall clock, measured from the epoch
/// @param originMillis the wall-clock time displayed as 0:00
/// @param isJump whether this time was reached by seeking
public record DiagramMoment(
    long position,
    long nanos,
    long wallMillis,
    long originMillis,
    boolean isLive,
    boolean isJump,
    Focus focus,
    List<Bookmark> bookmarks) {
  public static final DiagramMoment NONE =
      new DiagramMoment(0, 0, 0, 0, true, true, Focus.NONE, List.of());

  public record Focus(
      Selection selection, SelectionState.Highlight highlight, Measure measure, RowOrder lines) {
    public static final Focus NONE =
        new Focus(Selection.NONE, SelectionState.Highlight.NONE, Measure.NONE, RowOrder.DEFAULT);
  }

  public DiagramMoment {
    bookmarks = List.copyOf(bookmarks);
  }

  /// Whether this moment and `other` both show the live cluster and differ only in their time.
  public boolean isJustLater(DiagramMoment other) {
    return isLive
        && other.isLive
        && !isJump
        && focus.equals(other.focus)
        && bookmarks.equals(other.bookmarks);
  }

  /// Returns the journal position of the traced operation, or -1 if there is none.
  public long traced() {
    return focus.highlight() instanceof Highlight.Trace(var rumour) ? rumour.position() : -1;
  }

  public boolean isAtEndOf(DiagramIndex index) {
    return position >= index.end();
  }
}
