package hearsay.journal.analysis;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.PnOperations;
import java.util.OptionalLong;

/// Finds the operation that a sent message carries.
public final class CarriedOperation {
  /// The maximum number of journal entries searched, which limits a search to a few milliseconds.
  private static final int MAX_BACK = 20_000;

  private static final PnCounter NOTHING = PnCounter.empty();

  private CarriedOperation() {}

  /// Returns the journal position of the operation that a sent message carries, or empty if it is
  /// not found. Only deltas, states and carts with a single entry are supported.
  public static OptionalLong of(Journal journal, long sentPosition) {
    return journal
        .find(sentPosition)
        .map(JournalEntry::event)
        .map(event -> event instanceof JournalEvent.FrameSent sent ? carried(sent) : NOTHING)
        .filter(entries -> entries.size() == 1)
        .map(entries -> find(journal, sentPosition, entries))
        .orElse(OptionalLong.empty());
  }

  private static PnCounter carried(JournalEvent.FrameSent sent) {
    return sent.message() instanceof Message.Request
        ? NOTHING
        : PnOperations.carried(sent.message());
  }

  private static OptionalLong find(Journal journal, long sentPosition, PnCounter entries) {
    return JournalPages.backward(journal, sentPosition)
        .limit(MAX_BACK)
        .filter(entry -> isMade(entry, entries))
        .mapToLong(JournalEntry::position)
        .findFirst();
  }

  private static boolean isMade(JournalEntry entry, PnCounter entries) {
    return entry.event() instanceof JournalEvent.OperationsApplied applied
        && applied.node().equals(entries.actorAt(0).name())
        && PnOperations.totals(applied).equals(entries);
  }
}
