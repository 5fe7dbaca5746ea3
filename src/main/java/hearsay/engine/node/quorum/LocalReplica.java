package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;

/// What the [Coordinator] and the [Responder] need from their node.
public interface LocalReplica {
  PnCounter state();

  /// Returns the part of the state that is known to be on disk, or all of it if there is no log.
  PnCounter durableState();

  /// Queues a message for a replica, which may be this node.
  void send(PeerAddress to, Message.Quorum message);

  void report(QuorumStatus status);
}
