package hearsay.cluster.member;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.wal.format.LoggedState;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The write-ahead log with which a node continues a run.
///
/// @param snapshot the state with which the log began
/// @param written the records that followed it
/// @param pending what a running node has besides, and was about to write
record PastLog(CounterState snapshot, List<CounterState> written, Optional<CounterState> pending) {
  /// Returns the log of `node`. If the records contradict its state, as in a damaged recording, the
  /// log is a single snapshot of that state.
  static PastLog of(NodeSnapshot node, ReplicaState start, List<CounterState> written) {
    var state = node.state().asCounter();
    var compacted = new PastLog(state, List.of(), Optional.empty());
    if (!Stream.concat(Stream.of(start), written.stream())
        .allMatch(it -> it.rule() == state.rule())) {
      return compacted;
    }
    var snapshot = start.asCounter();
    var replay = new LoggedState(state.rule());
    replay.replace(node.actor(), snapshot);
    written.forEach(record -> replay.put(node.actor(), record));
    var logged = replay.state();
    var rest = state;
    if (state.rule().type().hasHistory()) {
      if (!state.history().covers(logged.history())) {
        return compacted;
      }
      rest = state.history().deltaSince(logged.history());
    }
    boolean isComplete = node.isDown() || logged.equals(state);
    return new PastLog(snapshot, written, isComplete ? Optional.empty() : Optional.of(rest));
  }

  List<CounterState> records() {
    return Stream.concat(written.stream(), pending.stream()).toList();
  }
}
