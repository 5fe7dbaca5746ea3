package hearsay.engine.net.transport;

import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageWeight;
import java.util.concurrent.atomic.AtomicLong;

/// The memory budget for a node's queued outgoing messages. It stops an attacker from filling the
/// heap by requesting full states and never reading them. Thread-safe.
final class SendQueueBudget {
  static final long MAX_BYTES = 16 << 20;

  /// The queue size limit per peer: twice the largest counter state (16,384 replica IDs).
  static final long MAX_PEER_BYTES = 1 << 20;

  private static final long MESSAGE_BYTES = 64;

  private final AtomicLong total = new AtomicLong();

  static long sizeOf(Message message) {
    return MESSAGE_BYTES + MessageWeight.sent(message);
  }

  /// Returns whether a queue of `held` bytes may grow by `more` bytes. A queue may not be larger
  /// than the unused part of the budget, so stalled peers always leave room for a healthy peer
  /// (Choudhury and Hahne 1998, "Dynamic queue length thresholds for shared-memory packet
  /// switches").
  boolean hasCapacity(long held, long more) {
    return held + more <= Math.min(MAX_PEER_BYTES, MAX_BYTES - total.get() - more);
  }

  void add(long bytes) {
    total.addAndGet(bytes);
  }

  long sum() {
    return total.get();
  }
}
