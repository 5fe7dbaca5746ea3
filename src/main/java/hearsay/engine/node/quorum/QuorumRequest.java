package hearsay.engine.node.quorum;

import static hearsay.base.contract.Contract.require;

/// A request to confirm the local updates made so far, or to read the counter.
public record QuorumRequest(long id, boolean isWrite, ConsistencyLevel level, long timeoutNanos) {
  public QuorumRequest {
    require(timeoutNanos >= 0, "a timeout must not be negative");
  }
}
