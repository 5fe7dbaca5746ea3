package hearsay.journal.spread;

import hearsay.engine.crdt.Tally;
import hearsay.journal.IncrementalQuery;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.Optional;

/// An incremental query for the propagation of one operation. Not thread-safe.
public final class RumourQuery implements IncrementalQuery<Rumour> {
  private final Journal journal;
  private final long position;
  private final JournalEvent.OperationsApplied event;
  private final RumourFold fold;

  private long readTo;

  private RumourQuery(Journal journal, JournalEntry entry, JournalEvent.OperationsApplied event) {
    this.journal = journal;
    position = entry.position();
    this.event = event;
    fold = new RumourFold(entry, event, journal.snapshotAt(position));
    readTo = position + 1;
  }

  /// Creates a query for the operation applied at `position`, or returns empty if there is none.
  public static Optional<RumourQuery> of(Journal journal, long position) {
    return journal
        .find(position)
        .flatMap(entry ->
            entry.event() instanceof JournalEvent.OperationsApplied applied
                    && applied.createsUpdate()
                ? Optional.of(new RumourQuery(journal, entry, applied))
                : Optional.empty());
  }

  @Override
  public boolean advance(int maxEntries) {
    var known = fold.receipts().size();
    var to = Math.min(journal.end(), readTo + maxEntries);
    JournalPages.forward(journal, readTo, to).forEach(fold::accept);
    readTo = to;
    return fold.receipts().size() > known;
  }

  @Override
  public Rumour result() {
    var operation = new Tally(event.increments(), event.decrements());
    return new Rumour(
        position, event.node(), operation, fold.receipts(), event.note(), event.update());
  }
}
