/// Quorum writes and reads over a fixed [ReplicaSet]. The node that takes a request is its
/// [Coordinator], and every replica answers through its [Responder]. See `docs/protocol.md`.
package hearsay.engine.node.quorum;
