package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;

/// Something that happened to the quorum protocol on an earlier node. The protocol is a state
/// machine, so a node that is given these in order can take over that node's requests.
public sealed interface PastInput {
  record ReplicasChanged(ReplicaSet replicas) implements PastInput {}

  /// A request began. `state` is the node's state, which includes a write's update.
  record Started(QuorumRequest request, PnCounter state) implements PastInput {}

  /// A message left the node. It reveals the request's number on the wire.
  record Sent(PeerAddress to, Message.Quorum message) implements PastInput {}

  /// A message arrived. `state` is the node's state after it merged the message.
  record Received(PeerAddress from, Message.Quorum message, PnCounter state) implements PastInput {}

  record Ended(long id) implements PastInput {}
}
