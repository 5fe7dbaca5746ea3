/// One node as a pure state machine that turns each [Event] into [Effect]s. A node uses no sockets,
/// clocks, threads or unseeded randomness, so the runtime and the simulator run the same code.
/// Start reading at [NodeCore#step].
///
/// - Local updates: [LocalOperations], [Incarnation].
/// - Protocols: [PnReplication], [VersionedReplication], [WholeStateReplication], and [InjectedBug]
///   for faulty variants.
/// - Broadcast: [Broadcast], [BroadcastTree], [Overlay], [Coalescer].
/// - Anti-entropy: [AntiEntropyRound], [AntiEntropyTargets], [AntiEntropyThrottle].
/// - Quorum writes and reads: [Quorums].
/// - Membership: [PeerView], [hearsay.engine.node.peer.FailureDetector].
package hearsay.engine.node;
