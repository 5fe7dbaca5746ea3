package hearsay.journal.description;

import hearsay.engine.crdt.ActorId;
import java.math.BigInteger;
import java.util.Set;

/// One replica's entry in a PN-counter, as it is displayed.
///
/// @param label the node's name, with a suffix for a later incarnation: n2, n2′, n2″
/// @param colour the index of the node's colour; see [Replicas#colour]
public record Entry(ActorId actor, String label, int colour, long increments, long decrements) {
  public Description.Cell cell() {
    var minus = decrements == 0 ? "" : NumberText.of(BigInteger.valueOf(-decrements));
    var updates = (double) increments + decrements;
    return new Description.Cell(
        label,
        NumberText.of(BigInteger.valueOf(increments)) + minus,
        updates == 0 ? Description.Cell.EMPTY : colour,
        updates,
        actor,
        Set.of());
  }
}
