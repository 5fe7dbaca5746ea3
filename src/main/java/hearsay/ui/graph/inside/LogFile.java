package hearsay.ui.graph.inside;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import java.util.ArrayList;
import java.util.List;

/// The records in the file of a node's write-ahead log, as the journal tells them.
///
/// A file begins with a snapshot of the state with which the node started. A restart replaces the
/// file with a new one.
///
/// @param older the number of records before `latest`
/// @param latest the last records, oldest first
record LogFile(long older, List<Stored> latest) {
  LogFile {
    latest = List.copyOf(latest);
  }

  /// One record.
  ///
  /// @param content the changed entries of a PN-counter, or else the whole state
  /// @param atNanos the cluster time at which it became durable
  record Stored(CounterState content, boolean isSnapshot, long atNanos) {}

  long size() {
    return older + latest.size();
  }

  /// Whether the records show that a state has updates which the file lacks. An entry that only
  /// older records could have counts as written.
  boolean isBehind(ReplicaState memory) {
    if (!memory.rule().type().hasHistory()) {
      return !latest.isEmpty() && latest.getLast().content().lacks(memory);
    }
    var all = memory.history();
    var written =
        latest.stream()
            .map(it -> it.content().history())
            .reduce(PnCounter.empty(), PnCounter::merge);
    var known = new ArrayList<ActorId>();
    written.forEach((replica, _) -> known.add(replica));
    return written.lacks(older == 0 ? all : all.only(known));
  }
}
