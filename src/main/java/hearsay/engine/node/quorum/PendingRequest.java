package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import org.jspecify.annotations.Nullable;

/// A write or read that is waiting for its quorum.
final class PendingRequest {
  final QuorumRequest request;
  final long startNanos;
  final long deadlineNanos;

  /// Only messages with this sequence number or a higher one were sent after the request began.
  final long sequence;

  /// For a read that is not linearizable, the result so far.
  PnCounter result;

  @Nullable QuorumStatus lastStatus;

  PendingRequest(QuorumRequest request, long sequence, PnCounter result, long nowNanos) {
    this.request = request;
    this.startNanos = nowNanos;
    this.deadlineNanos = nowNanos + Math.min(request.timeoutNanos(), Long.MAX_VALUE / 4);
    this.sequence = sequence;
    this.result = result;
  }

  RequestStream.Kind kind() {
    if (request.isWrite()) {
      return RequestStream.Kind.WRITE;
    }
    return request.level().isLinearizable()
        ? RequestStream.Kind.LINEARIZABLE
        : RequestStream.Kind.READ;
  }
}
