package hearsay.journal.description;

import hearsay.engine.crdt.ActorId;

/// One replica's entry in a PN-counter, as it is displayed.
///
/// @param label the node's name, with a suffix for a later incarnation: n2, n2′, n2″
/// @param colour the index of the node's colour; see [Replicas#colour]
public record Entry(ActorId actor, String label, int colour, long increments, long decrements) {
  /// Returns this entry's contribution to the counter's value.
  public long value() {
    return increments - decrements;
  }

  /// Whether the entry includes no updates.
  public boolean isEmpty() {
    return increments == 0 && decrements == 0;
  }
}
