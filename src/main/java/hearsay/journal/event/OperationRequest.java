package hearsay.journal.event;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import org.jspecify.annotations.Nullable;

/// An operation requested by the user, with the causal context in which it was applied.
///
/// @param batch an ID shared by operations that were submitted together
/// @param applied null until the node acknowledges the operation
public record OperationRequest(
    long position, String node, Operation operation, long batch, @Nullable Application applied) {

  /// The context in which a node applied an operation.
  ///
  /// @param total the replica's totals after the operation (PN-counter or cart)
  /// @param numbers the sequence numbers assigned to the operation (versioned counter only)
  /// @param causalPast the operations in the node's causal past (versioned counter only)
  public record Application(
      ActorId actor,
      ReplicaState before,
      Tally total,
      OperationSet numbers,
      OperationSet causalPast) {

    boolean happenedAfter(Application other) {
      return switch (before) {
        case PnCounter _, WholeState _ ->
            before.history().tally(other.actor()).covers(other.total());
        case VersionedCounter _ ->
            !other.numbers().isEmpty() && causalPast.containsAll(other.numbers());
      };
    }
  }

  /// Whether both operations were applied and neither happened before the other (Lamport 1978).
  public boolean isConcurrentWith(OperationRequest other) {
    return applied != null
        && other.applied != null
        && !node.equals(other.node)
        && !applied.happenedAfter(other.applied)
        && !other.applied.happenedAfter(applied);
  }

  /// Whether this request is waiting at `other` and is part of the given operations.
  public boolean isPendingAmong(String other, long increments, long decrements) {
    return applied == null
        && node.equals(other)
        && operation.tally().increments() <= increments
        && operation.tally().decrements() <= decrements;
  }

  public OperationRequest withApplied(Application application) {
    return new OperationRequest(position, node, operation, batch, application);
  }
}
