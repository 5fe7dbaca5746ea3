package hearsay.engine.node;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.protocol.Message;

/// The replica state and replication protocol of one data type. Effects go to the [Outbox]. A
/// built-in state-based counter implements the methods for [Event.Operate], and any other rule the
/// one for [Event.Apply].
sealed interface Replication
    permits PnReplication,
        VersionedReplication,
        BuggyReplication,
        WholeStateReplication,
        OperationReplication {
  ReplicaState state();

  ActorId actor();

  /// Returns the result to log for these operations, without applying them; see [Effect.Persist].
  ///
  /// @throws hearsay.engine.crdt.CounterLimitException if the operations would exceed a limit
  default CounterState outcome(Event.Operate operation) {
    throw Feature.LOG.refused();
  }

  /// Applies, broadcasts and acknowledges local operations.
  ///
  /// @throws hearsay.engine.crdt.CounterLimitException if they would exceed a limit; nothing
  ///   changes
  default void apply(Event.Operate operation, long nowNanos) {
    require(false, "only a state-based counter takes batches");
  }

  /// Applies, broadcasts and acknowledges one update, or refuses it.
  default void apply(Event.Apply event, long nowNanos) {
    require(false, "a state-based counter takes its operations in batches");
  }

  ReceiveResult receive(Peer from, Message message, long nowNanos);

  /// Merges a state that a gossip round has brought, and does not answer it.
  default ReceiveResult mergeState(ReplicaState theirs, Peer from, long nowNanos) {
    throw Feature.GOSSIP_ROUNDS.refused();
  }

  /// Returns a message that carries the whole state and asks for no reply.
  Message stateMessage();

  /// Returns the message that announces the latest local update.
  default Message updateMessage() {
    return stateMessage();
  }

  /// Starts an anti-entropy exchange by sending a message that a live peer must answer.
  void startAntiEntropy(Peer peer, long nowNanos);

  /// Called when a peer is added or becomes reachable again.
  default void peerUp(Peer peer) {}

  /// Called after `peerUp` when a link was healed or has reconnected.
  default void linkOpened(Peer peer, long nowNanos) {}

  /// Called when a connection attempt fails or the peer is removed.
  default void peerUnreachable(Peer peer) {}

  /// Called when a peer becomes suspected, and when it is given up.
  default void peerSilent(Peer peer, long nowNanos) {}

  /// Called when a connection on which the peer was sending has ended.
  default void incomingEnded(Peer peer, long nowNanos) {}

  /// Called when the connection to a configured or discovered peer has ended unexpectedly.
  default void connectionLost(Peer peer) {}

  /// Called when a peer is removed, after `peerUnreachable` and `peerSilent`.
  default void peerForgotten(Peer peer) {}

  /// Called when manual mode or gossip in rounds ends, in which the node has ignored its links.
  default void gossipResumed() {}

  /// Called after each event.
  default void finishStep(long nowNanos) {}

  /// Returns when [#finishStep] must next be called, or [Long#MAX_VALUE] if it has no work.
  default long nextWakeNanos() {
    return Long.MAX_VALUE;
  }
}
