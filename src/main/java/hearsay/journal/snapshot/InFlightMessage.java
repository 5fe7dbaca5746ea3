package hearsay.journal.snapshot;

import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Lineage;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationSet;

/// A message in flight. Timestamps are in cluster time.
///
/// @param position the journal position of the original message's send event
/// @param dueNanos the expected delivery time
/// @param isExternal whether the receiver is external, so that no delivery will be reported
/// @param lineage the operations that the message's state includes (versioned counter only)
/// @param causalPast the operations in the sender's causal past (versioned counter only)
public record InFlightMessage(
    FrameKey frame,
    Link link,
    Message message,
    long position,
    long sentAtNanos,
    long dueNanos,
    boolean isExternal,
    Lineage lineage,
    OperationSet causalPast) {

  InFlightMessage dueAt(long nanos) {
    return new InFlightMessage(
        frame, link, message, position, sentAtNanos, nanos, isExternal, lineage, causalPast);
  }

  /// Returns a copy of this message that represents an injected duplicate.
  InFlightMessage copy(FrameKey key, long nanos) {
    return new InFlightMessage(
        key, link, message, position, sentAtNanos, nanos, isExternal, lineage, causalPast);
  }

  boolean hasUpdatesFor(NodeSnapshot node) {
    return !PnOperations.of(node.state()).covers(PnOperations.carried(message));
  }
}
