package hearsay.journal.file;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A recording: a journal with its bookmarks and view layout.
///
/// @param bookmarks ordered by position
/// @param layout the positions of manually placed nodes
/// @param savedMillis the epoch time of saving, or [#NO_TIMESTAMP]
/// @param warnings warnings from loading the file; may be empty
public record Recording(
    Journal journal,
    List<Bookmark> bookmarks,
    Map<String, Position> layout,
    RowOrder rows,
    long savedMillis,
    String warnings) {
  /// The value of `savedMillis` for simulated runs. The value is constant so that the same seed
  /// always produces the same file.
  public static final long NO_TIMESTAMP = 0;

  /// A position in the graph, from (0, 0) at the top left to (1, 1) at the bottom right.
  public record Position(double x, double y) {
    public Position {
      if (!Double.isFinite(x) || !Double.isFinite(y)) {
        throw new IllegalArgumentException("a position must be two finite numbers");
      }
    }
  }

  public Recording(
      Journal journal,
      List<Bookmark> bookmarks,
      Map<String, Position> layout,
      RowOrder rows,
      long savedMillis) {
    this(journal, bookmarks, layout, rows, savedMillis, "");
  }

  public Recording(
      Journal journal, List<Bookmark> bookmarks, Map<String, Position> layout, long savedMillis) {
    this(journal, bookmarks, layout, RowOrder.DEFAULT, savedMillis);
  }

  public Recording {
    bookmarks = List.copyOf(bookmarks);
    layout = Map.copyOf(layout);
  }

  public Recording withLayout(Map<String, Position> places) {
    return new Recording(journal, bookmarks, places, rows, savedMillis, warnings);
  }

  /// Returns a copy that has a bookmark with this text before all others.
  public Recording withFirstBookmark(String text) {
    var all = new ArrayList<>(bookmarks);
    all.addFirst(Bookmark.of(journal.begin(), text));
    return new Recording(journal, all, layout, rows, savedMillis);
  }
}
