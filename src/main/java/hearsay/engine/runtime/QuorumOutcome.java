package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CounterState;

/// The result of a write or read with a consistency level.
public sealed interface QuorumOutcome {
  /// Enough replicas answered. `state` is the result of a read, or the writer's own state.
  record Confirmed(CounterState state) implements QuorumOutcome {}

  /// The request timed out, the replica set changed or the node stopped. A read has no result. A
  /// write is not rolled back, so its outcome is unknown.
  record Unconfirmed(Detail reason) implements QuorumOutcome {}

  /// The node's configuration does not allow the consistency level. Nothing was changed.
  record Impossible(Detail reason) implements QuorumOutcome {}

  /// The request failed on this node, before other replicas were asked.
  ///
  /// @param local an [Outcome.Refused] or an [Outcome.Unknown]
  record Failed(Outcome local) implements QuorumOutcome {}
}
