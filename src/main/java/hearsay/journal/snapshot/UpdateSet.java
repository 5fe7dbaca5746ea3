package hearsay.journal.snapshot;

import hearsay.engine.crdt.PnCounter;
import hearsay.journal.event.OperationSet;

/// A set of updates, as [Knowledge] reports it. Only sets of one run can be compared.
///
/// @param totals each replica's totals over the updates; empty for a state without a history
/// @param numbers the updates' numbers in the ledger of a rule whose totals cannot tell them apart
public record UpdateSet(PnCounter totals, OperationSet numbers) {
  public static UpdateSet of(PnCounter totals) {
    return new UpdateSet(totals, OperationSet.EMPTY);
  }

  public static UpdateSet of(OperationSet numbers) {
    return new UpdateSet(PnCounter.empty(), numbers);
  }

  public boolean containsAll(UpdateSet other) {
    return totals.covers(other.totals) && numbers.containsAll(other.numbers);
  }

  /// Returns the entries and numbers that `other` lacks.
  public UpdateSet beyond(UpdateSet other) {
    return new UpdateSet(totals.deltaSince(other.totals), numbers.minus(other.numbers));
  }
}
