package hearsay.ui.graph.inside;

import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.inside.LogFile.Stored;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the log files of one journal's nodes. A [NodeSnapshot] has the latest records, but not
/// where their file begins, so this class notes each beginning. Not thread-safe.
final class LogHistory implements JournalCursor.Reader {
  private static final int PAGE = 1_024;

  private final Journal journal;
  private final JournalCursor cursor = new JournalCursor(PAGE, this);

  /// By node and journal position. Those that the journal has evicted are dropped.
  private final Map<String, NavigableMap<Long, Beginning>> beginnings = new HashMap<>();

  /// The replay that was last asked for on each node.
  private final Map<String, Replayed> replays = new HashMap<>();

  /// The beginning of a file.
  ///
  /// @param found what a restart read from the file before; null if there was no restart
  private record Beginning(Stored snapshot, JournalEvent.@Nullable LogRecovered found) {}

  private record Replayed(long position, long begin, Optional<LogReplay> replay) {}

  LogHistory(Journal journal) {
    this.journal = journal;
  }

  boolean isOf(Journal other) {
    return journal.equals(other);
  }

  @Override
  public void begin(ClusterSnapshot base, long wallMillis) {
    beginnings.clear();
  }

  @Override
  public void accept(JournalEntry entry) {
    var event = entry.event();
    if (event instanceof JournalEvent.NodeStarted start
        && start.isLocal()
        && start.state().rule().supportsLog()) {
      var snapshot = new Stored(start.state().asCounter(), true, entry.atNanos());
      of(start.node()).put(entry.position(), new Beginning(snapshot, null));
    } else if (event instanceof JournalEvent.LogRecovered found) {
      var start = of(found.node()).lastEntry();
      if (start != null) {
        of(found.node()).put(entry.position(), new Beginning(start.getValue().snapshot, found));
      }
    }
  }

  private NavigableMap<Long, Beginning> of(String node) {
    return beginnings.computeIfAbsent(node, _ -> new TreeMap<>());
  }

  private static long lastNumber(NodeSnapshot node) {
    return node.logTail().isEmpty() ? 0 : node.logTail().getLast().number();
  }

  private Map.@Nullable Entry<Long, Beginning> before(String node, long position) {
    boolean isReading = true;
    while (isReading) {
      isReading = cursor.advance(journal, position);
    }
    of(node).headMap(journal.begin()).clear();
    return of(node).lowerEntry(position);
  }

  /// Returns a node's file. If the journal has evicted its beginning, the snapshot is only counted.
  LogFile file(ClusterSnapshot now, NodeSnapshot node) {
    var beginning = before(node.name(), now.position());
    long changes = lastNumber(node);
    var latest = new ArrayList<Stored>();
    node.logTail()
        .forEach(record -> latest.add(new Stored(record.changed(), false, record.atNanos())));
    if (beginning != null && latest.size() == changes) {
      latest.addFirst(beginning.getValue().snapshot);
    }
    return new LogFile(Math.max(0, 1 + changes - latest.size()), latest);
  }

  /// Returns what the restart that began a node's file has read; empty if no restart began it.
  Optional<JournalEvent.LogRecovered> found(ClusterSnapshot now, String node) {
    return Optional.ofNullable(before(node, now.position())).map(it -> it.getValue().found);
  }

  /// Returns the steps of that restart, if the journal has all the records that it has read.
  Optional<LogReplay> replay(ClusterSnapshot now, String node) {
    var restart = before(node, now.position());
    var found = restart == null ? null : restart.getValue().found;
    if (restart == null || found == null) {
      return Optional.empty();
    }
    var known = replays.get(node);
    if (known == null || known.position != restart.getKey() || known.begin != journal.begin()) {
      known = new Replayed(restart.getKey(), journal.begin(), replay(restart.getKey(), found));
      replays.put(node, known);
    }
    return known.replay;
  }

  private Optional<LogReplay> replay(long position, JournalEvent.LogRecovered found) {
    var start = of(found.node()).lowerKey(position);
    var earlier = start == null ? null : of(found.node()).lowerEntry(start);
    if (earlier == null) {
      return Optional.empty();
    }
    var written = new ArrayList<Stored>();
    written.add(earlier.getValue().snapshot);
    JournalPages.forward(journal, earlier.getKey(), position)
        .forEach(entry -> {
          if (entry.event() instanceof JournalEvent.LogAppended record
              && record.node().equals(found.node())) {
            written.add(new Stored(record.changed(), false, entry.atNanos()));
          }
        });
    return LogReplay.of(written, found, journal.snapshotAt(position));
  }
}
