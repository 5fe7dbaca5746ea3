package hearsay.journal;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;

/// What a journal has to show at each position: entries folded one by one from the very first, and
/// every snapshot kept.
final class FreshFold {
  private final List<ClusterSnapshot> snapshots = new ArrayList<>(List.of(ClusterSnapshot.EMPTY));

  FreshFold(List<JournalEntry> entries) {
    entries.forEach(entry -> snapshots.add(ClusterFold.apply(snapshots.getLast(), entry)));
  }

  ClusterSnapshot at(long position) {
    return snapshots.get((int) position);
  }
}
