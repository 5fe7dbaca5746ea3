package hearsay.journal.event;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Tally;

/// The cluster time at which a node acknowledged a batch of operations.
///
/// @param before the replica's totals before the batch (PN-counter only)
/// @param after the replica's totals after the batch (PN-counter only)
/// @param firstNumber the batch's first operation number (versioned counter only)
/// @param endNumber one past the batch's last operation number (versioned counter only)
public record Acknowledgement(
    ActorId actor, Tally before, Tally after, int firstNumber, int endNumber, long atNanos) {
  /// Whether this batch is the earliest one that is missing from the totals in `known`.
  public boolean isFirstBeyond(Tally known) {
    return known.covers(before) && !known.covers(after);
  }

  public boolean hasNumber(int number) {
    return firstNumber <= number && number < endNumber;
  }
}
