package hearsay.ui.model.command;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.file.Session;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The journal of a replaced cluster.
///
/// @param last the final snapshot before the shutdown
/// @param isResumed whether the new cluster continues from this state with different settings
public record EndedRun(Journal journal, ClusterSnapshot last, boolean isResumed) {

  /// Whether the run has no updates, cut links or crashed nodes, and so is not worth keeping.
  public boolean isBlank() {
    var operations = last.operations();
    return operations.increments().signum() == 0
        && operations.decrements().signum() == 0
        && last.cutLinks().isEmpty()
        && last.down().isEmpty();
  }

  /// Returns a supplier that converts this run to a recording. Any thread may call the supplier.
  public Supplier<Session> sessionSupplier(
      List<Bookmark> bookmarks, Map<String, Session.Position> places) {
    var endedMillis = System.currentTimeMillis();
    var end = bookmarks.stream().mapToLong(Bookmark::position).reduce(last.position(), Math::max);
    return () -> new Session(journal.recordedUntil(end), bookmarks, places, endedMillis);
  }
}
