package hearsay.teach.lesson.expression;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The input of an expression: the current cluster snapshot and those that a lesson has remembered.
///
/// @param journal the journal that led to `now`; without it, conditions on history are false
public record Snapshots(
    ClusterSnapshot now, Map<String, ClusterSnapshot> remembered, @Nullable Journal journal) {
  public Snapshots {
    remembered = Map.copyOf(remembered);
  }

  public Snapshots(ClusterSnapshot now, Map<String, ClusterSnapshot> remembered) {
    this(now, remembered, null);
  }

  public Snapshots at(ClusterSnapshot snapshot) {
    return at(snapshot, null);
  }

  public Snapshots at(ClusterSnapshot snapshot, @Nullable Journal itsJournal) {
    return new Snapshots(snapshot, remembered, itsJournal);
  }

  /// Returns the events before `now` that the journal still has.
  List<JournalEvent> history() {
    if (journal == null) {
      return List.of();
    }
    long begin = journal.begin();
    return journal.read(begin, (int) Math.max(0, now.position() - begin)).stream()
        .map(JournalEntry::event)
        .toList();
  }

  /// Saves the current snapshot under a name, replacing any snapshot of that name.
  public Snapshots remembering(String name) {
    var all = new HashMap<>(remembered);
    all.put(name, now);
    return new Snapshots(now, all, journal);
  }
}
