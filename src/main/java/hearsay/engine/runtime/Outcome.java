package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ReplicaState;

/// The result of a local operation.
public sealed interface Outcome {
  /// The operation was applied; `state` is the resulting state.
  record Acknowledged(ReplicaState state) implements Outcome {}

  /// The operation was not applied. However, it may have reached the disk, in which case it takes
  /// effect after a restart.
  record Unknown(Detail reason) implements Outcome {}

  /// The operation was refused and changed nothing.
  record Refused(Cause cause, Detail reason) implements Outcome {}

  /// The machine-readable category of a refusal.
  enum Cause {
    /// The counter would overflow, or a versioned counter would go below zero. A cart lacks the
    /// item to remove, or its state would grow too large.
    COUNTER,
    /// The disk is full or read-only, or the log's files were removed.
    DISK,
    QUEUE_FULL,
    /// The node has stopped.
    STOP
  }
}
