package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.node.quorum.QuorumStatus;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A report to observers of something that happened in a node.
public sealed interface NodeObservation {
  /// Local operations were applied. A cart reports each `update` by itself, as one increment of its
  /// history; for a counter, `update` is null. Only the operation-based counter has a `broadcast`.
  record OperationsApplied(
      long increments,
      long decrements,
      ReplicaState before,
      ReplicaState after,
      @Nullable Update update,
      @Nullable StampedOperation broadcast)
      implements NodeObservation {}

  /// Local operations were refused; the state is unchanged. `operation` is null for a counter.
  record OperationsRefused(
      long increments, long decrements, Detail reason, @Nullable Operation operation)
      implements NodeObservation {}

  /// Local operations may or may not have reached the disk; the state is unchanged.
  record OperationsInDoubt(long increments, long decrements, Detail reason)
      implements NodeObservation {}

  /// The node handled an [Event.FrameReceived]. This is published exactly once per frame. `after`
  /// is the same object as `before` unless `reception` is [Reception#CHANGED].
  ///
  /// @param handled what became of each operation; null unless the rule is operation-based
  record FrameHandled(
      PeerAddress from,
      MessageKind kind,
      Reception reception,
      Detail reason,
      ReplicaState before,
      ReplicaState after,
      @Nullable List<Handling> handled)
      implements NodeObservation {}

  /// A custom rule failed, so the node refused an update or a message.
  record RuleFailed(Detail reason) implements NodeObservation {}

  /// A quorum request started, made progress or ended. Each request has one final status.
  record QuorumChanged(QuorumStatus status) implements NodeObservation {}

  /// A peer was added, or the failure detector changed a peer's state.
  record PeerChanged(PeerAddress peer, PeerState state, Detail reason) implements NodeObservation {}

  record PeerRemoved(PeerAddress peer) implements NodeObservation {}

  /// An anti-entropy round started. `nextRoundAtNanos` is on the node's clock.
  record RoundStarted(List<PeerAddress> targets, long nextRoundAtNanos) implements NodeObservation {
    public RoundStarted {
      targets = List.copyOf(targets);
    }
  }

  /// The next anti-entropy round was brought forward.
  record RoundRescheduled(long nextRoundAtNanos) implements NodeObservation {}

  /// A gossip round changed [Gossiper#uselessRounds].
  record UselessRounds(int count) implements NodeObservation {}

  /// A peer joined or left the given replicas' broadcast trees. `isEager` is true if it joined.
  record TreeChanged(PeerAddress peer, List<ActorId> actors, boolean isEager)
      implements NodeObservation {
    public TreeChanged {
      actors = List.copyOf(actors);
    }
  }

  /// The [ActorLimit] caused the node to reject a new replica ID. The node may now diverge
  /// permanently from other nodes. Only the first rejection is reported.
  record StateFilled(int actors) implements NodeObservation {}

  /// The node took a new replica ID because a peer held higher totals for the old ID.
  ///
  /// @param moved the operations transferred to the new replica ID
  record ActorRenewed(ActorId before, ActorId after, Detail reason, Tally moved)
      implements NodeObservation {}
}
