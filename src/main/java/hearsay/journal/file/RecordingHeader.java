package hearsay.journal.file;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The first line of a recording. `rule`, `topology` and `nodes` are only informational.
///
/// @param hearsay the file type, always [#KIND]
/// @param saved `savedMillis` in ISO 8601 format
/// @param rule the rule at the end of the run
/// @param begin the journal position of the first entry
/// @param lines the row order of the space-time diagram, or null for the default order
/// @param originMillis the epoch time at which the run started, or null if the run started with the
///   first entry
record RecordingHeader(
    String hearsay,
    int version,
    String saved,
    long savedMillis,
    Rule rule,
    String topology,
    int nodes,
    long begin,
    int entries,
    List<Bookmark> bookmarks,
    Map<String, Recording.Position> layout,
    @Nullable RowOrder lines,
    @Nullable Long originMillis) {
  static final String KIND = "session";

  /// The format version that is written. Raise it when the format gains something, so that an older
  /// release says that the file is newer instead of calling it damaged.
  static final int VERSION = 19;

  RecordingHeader {
    bookmarks = List.copyOf(bookmarks);
    layout = Collections.unmodifiableMap(new TreeMap<>(layout));
    if (begin < 0 || entries < 0 || (originMillis != null && originMillis < 0)) {
      throw new IllegalArgumentException("the start position and entry count must not be negative");
    }
  }

  static RecordingHeader of(Recording recording, Journal journal) {
    var end = journal.latest();
    return new RecordingHeader(
        KIND,
        VERSION,
        Instant.ofEpochMilli(recording.savedMillis()).toString(),
        recording.savedMillis(),
        end.rule(),
        end.topology(),
        end.nodes().size(),
        journal.begin(),
        (int) (journal.end() - journal.begin()),
        recording.bookmarks(),
        recording.layout(),
        recording.rows().equals(RowOrder.DEFAULT) ? null : recording.rows(),
        journal.begin() > 0 ? journal.originMillis() : null);
  }
}
