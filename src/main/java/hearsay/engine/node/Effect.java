package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;

/// An output of [NodeCore#step] for the runtime to execute.
///
/// Effects must run in list order: persist, publish, then send and reply. Observations are
/// published before messages are sent, so an observer of several nodes sees every cause before its
/// consequences. The order of observations is a linear extension of happens-before (Lamport 1978,
/// "Time, Clocks, and the Ordering of Events in a Distributed System").
public sealed interface Effect {
  /// Writes a record to the log. The runtime must respond with [Event.Persisted] or
  /// [Event.PersistFailed]. At most one write is pending, and other effects do not wait for it. The
  /// write must also make [NodeCore#state] durable, because quorum answers depend on it.
  ///
  /// @param state the node's new entry (PN-counter) or the whole new state (versioned counter)
  record Persist(ActorId actor, CounterState state) implements Effect {}

  /// Sends a message to a peer. Delivery is best-effort.
  record Send(PeerAddress to, Message message) implements Effect {}

  /// Closes the connection to a failed peer, because TCP may not notice silently dropped packets.
  record Disconnect(PeerAddress peer) implements Effect {}

  /// Replies that the current [Event.Operate] was applied.
  record Acknowledge() implements Effect {}

  /// Replies that the current [Event.Operate] was refused and changed nothing.
  record Refuse(Detail reason) implements Effect {}

  /// Replies that the outcome of the current [Event.Operate] is unknown. The state is unchanged,
  /// but the operations may be on disk and appear after a restart.
  record ReportUnknown(Detail reason) implements Effect {}

  /// Notifies the node's observers.
  record Publish(NodeObservation observation) implements Effect {}
}
