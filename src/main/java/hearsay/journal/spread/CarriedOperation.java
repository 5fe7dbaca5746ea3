package hearsay.journal.spread;

import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.PnOperations;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// Finds the operation that a sent message carries.
public final class CarriedOperation {
  /// The maximum number of journal entries searched, which limits a search to a few milliseconds.
  private static final int MAX_BACK = 20_000;

  private CarriedOperation() {}

  /// Returns the journal position of the operation that a sent message carries, or empty if it is
  /// not found. Only messages with a single entry or a single operation are supported.
  public static OptionalLong of(Journal journal, long sentPosition) {
    if (!(journal.find(sentPosition).map(JournalEntry::event).orElse(null)
        instanceof JournalEvent.FrameSent sent)) {
      return OptionalLong.empty();
    }
    var message = sent.message();
    if (message.operations().size() == 1) {
      return find(
          journal, sentPosition, it -> message.operations().getFirst().equals(it.broadcast()));
    }
    var entries = PnOperations.carried(message);
    return entries.size() != 1 || message instanceof Message.Request
        ? OptionalLong.empty()
        : find(
            journal,
            sentPosition,
            it ->
                it.node().equals(entries.actorAt(0).name())
                    && PnOperations.totals(it).equals(entries));
  }

  private static OptionalLong find(
      Journal journal, long sentPosition, Predicate<JournalEvent.OperationsApplied> isSought) {
    return JournalPages.backward(journal, sentPosition)
        .limit(MAX_BACK)
        .filter(entry ->
            entry.event() instanceof JournalEvent.OperationsApplied it && isSought.test(it))
        .mapToLong(JournalEntry::position)
        .findFirst();
  }
}
