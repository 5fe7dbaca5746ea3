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
import java.util.stream.Stream;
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
record SessionHeader(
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
    Map<String, Session.Position> layout,
    @Nullable RowOrder lines,
    @Nullable Long originMillis) {
  static final String KIND = "session";

  /// The oldest format version that is still written.
  static final int BASE_VERSION = 6;

  /// The first version with manual mode and held messages.
  static final int MANUAL_VERSION = 9;

  /// The first version with steps and continuations.
  static final int STEPS_VERSION = 11;

  /// The first version with named events and processes, and local events.
  static final int NAMES_VERSION = 12;

  /// The first version with gossip in rounds.
  static final int ROUNDS_VERSION = 13;

  /// The first version with named sides of a partition.
  static final int SIDES_VERSION = 14;

  /// The first version whose base snapshot has the seats of the sides.
  static final int SEATS_VERSION = 15;

  /// The first version with steps on the discovery server, and whose base snapshot has the nodes
  /// that wait for their peers.
  static final int DISCOVERY_VERSION = 16;

  /// The first version with erased disks, and with the steps `pause` and `play`.
  static final int ERASE_VERSION = 17;

  /// The newest format version. Whatever older releases cannot read gets the next number, either
  /// above or in the entry of a [Rule].
  static final int VERSION =
      Stream.of(Rule.values()).mapToInt(Rule::recordingVersion).reduce(ERASE_VERSION, Math::max);

  SessionHeader {
    bookmarks = List.copyOf(bookmarks);
    layout = Collections.unmodifiableMap(new TreeMap<>(layout));
    if (begin < 0 || entries < 0 || (originMillis != null && originMillis < 0)) {
      throw new IllegalArgumentException("the start position and entry count must not be negative");
    }
  }

  static SessionHeader of(Session session, Journal journal) {
    var end = journal.latest();
    return new SessionHeader(
        KIND,
        StoredRules.version(journal),
        Instant.ofEpochMilli(session.savedMillis()).toString(),
        session.savedMillis(),
        end.rule(),
        end.topology(),
        end.nodes().size(),
        journal.begin(),
        (int) (journal.end() - journal.begin()),
        session.bookmarks(),
        session.layout(),
        session.rows().equals(RowOrder.DEFAULT) ? null : session.rows(),
        journal.begin() > 0 ? journal.originMillis() : null);
  }
}
