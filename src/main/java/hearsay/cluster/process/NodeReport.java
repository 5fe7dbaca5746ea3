package hearsay.cluster.process;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;

/// An event reported by a third-party node. Replica IDs in a report name nodes by listening
/// address.
public sealed interface NodeReport {
  /// A report that the node sent a message.
  ///
  /// @param message the message number, which is unique within the sending process
  /// @param kind the equivalent Hearsay message kind
  /// @param entries the counter entries in the message, possibly none
  record Sent(long message, PeerAddress to, MessageKind kind, int bytes, PnCounter entries)
      implements NodeReport {}

  /// A report that the node received a message. `message` is the number that the sender assigned.
  record Received(long message, PeerAddress from, MessageKind kind, int bytes, PnCounter entries)
      implements NodeReport {}

  /// A report that the node applied local operations. It is issued before they are replicated.
  record Applied(long increments, long decrements, PnCounter state) implements NodeReport {}

  /// A report that a new state became visible to the node's clients.
  record Visible(PnCounter state) implements NodeReport {}

  /// A report that the node's failure detector changed a peer's status.
  record PeerChanged(PeerAddress peer, PeerState state) implements NodeReport {}
}
