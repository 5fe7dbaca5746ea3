/// The black-box conformance suite that `hearsay check-node` runs. The suite acts as a node's
/// peers, sends valid and malformed frames, and checks the replies.
///
/// A case that expects the node to ignore some input also sends a valid update, so that a node
/// cannot pass by ignoring everything. Start with [ConformanceSuite] and [Case]. The protocol is
/// defined in `hearsay.engine.protocol`.
package hearsay.verify.conformance;
