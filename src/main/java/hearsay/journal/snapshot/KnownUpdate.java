package hearsay.journal.snapshot;

import hearsay.engine.crdt.Tally;
import hearsay.journal.event.BroadcastLedger;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.OperationSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An update and its causes.
///
/// @param itself a set that every holder of the update contains, and no other
/// @param seen the updates that its author had seen before it
public record KnownUpdate(String author, Tally amount, UpdateSet itself, UpdateSet seen) {
  /// Describes an update of a state that has a history.
  public static KnownUpdate of(JournalEvent.OperationsApplied update) {
    return new KnownUpdate(
        update.node(),
        new Tally(update.increments(), update.decrements()),
        UpdateSet.of(PnOperations.totals(update)),
        UpdateSet.of(update.before().history()));
  }

  /// Returns all operations of a ledger, oldest first.
  public static Stream<KnownUpdate> allOf(BroadcastLedger ledger) {
    return IntStream.range(0, ledger.entries().size())
        .mapToObj(index -> {
          var entry = ledger.entries().get(index);
          return new KnownUpdate(
              entry.operation().author().name(),
              entry.operation().tally(),
              UpdateSet.of(OperationSet.range(index, index + 1)),
              UpdateSet.of(entry.seen()));
        });
  }
}
