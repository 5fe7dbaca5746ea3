package hearsay.ui.graph.inside;

import hearsay.engine.crdt.CounterState;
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
}
