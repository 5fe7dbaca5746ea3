package hearsay.engine.node.peer;

import hearsay.engine.protocol.PeerAddress;

/// A snapshot of a peer's status. Each timestamp is read from the local node's clock, and is
/// [Peer#NEVER] if its event has not occurred.
///
/// @param caughtUpNanos when the local node last had all of the peer's updates. If the peer's state
///   spans several messages, it is enough to have all the updates in one message.
public record PeerStatus(
    PeerAddress address,
    Provenance provenance,
    PeerState state,
    long lastHeardNanos,
    long caughtUpNanos) {}
