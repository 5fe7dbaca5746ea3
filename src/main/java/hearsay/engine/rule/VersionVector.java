package hearsay.engine.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;

/// The number of updates seen from each replica. It is stored as a counter without decrements,
/// because both merge by taking the maximum of each entry.
record VersionVector(PnCounter entries) {
  static final VersionVector EMPTY = new VersionVector(PnCounter.empty());

  long get(ActorId replica) {
    return entries.tally(replica).increments();
  }

  boolean includes(ActorId replica, long number) {
    return get(replica) >= number;
  }

  /// Returns a vector that also includes the replica's updates up to `number`.
  VersionVector with(ActorId replica, long number) {
    return new VersionVector(entries.merge(PnCounter.of(replica, new Tally(number, 0))));
  }

  VersionVector merge(VersionVector other) {
    return new VersionVector(entries.merge(other.entries));
  }

  /// Whether this vector includes all of `other` and more. Two different vectors are concurrent if
  /// neither dominates.
  boolean dominates(VersionVector other) {
    return entries.covers(other.entries) && !entries.equals(other.entries);
  }

  /// Orders vectors by their first differing entry, the greater first: (2, 0) before (1, 1).
  int compareForDisplay(VersionVector other) {
    var both = entries.merge(other.entries);
    int order = 0;
    for (int i = 0; i < both.size() && order == 0; i++) {
      order = Long.compare(other.get(both.actorAt(i)), get(both.actorAt(i)));
    }
    return order;
  }
}
