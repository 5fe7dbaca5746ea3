package hearsay.engine.net.transport;

import hearsay.engine.protocol.Message;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Bounded queue of outgoing messages for one peer. A full queue drops its oldest message, because
/// newer state supersedes older state. Not thread-safe.
final class FrameQueue {
  /// The queue capacity, enough for a burst of messages while a connection is being opened.
  static final int MAX_FRAMES = 256;

  private final ArrayDeque<Message> messages = new ArrayDeque<>(4);
  private final SendQueueBudget budget;
  private final Consumer<Message> lost;
  private long bytes;

  FrameQueue(SendQueueBudget budget, Consumer<Message> lost) {
    this.budget = budget;
    this.lost = lost;
  }

  /// Adds a message, dropping older ones if necessary. A message that is larger than the queue's
  /// whole memory budget is accepted only if the peer is connected.
  void add(Message message, boolean isConnected) {
    var size = SendQueueBudget.sizeOf(message);
    while (!messages.isEmpty() && !hasCapacity(size)) {
      lost.accept(Objects.requireNonNull(poll()));
    }
    if (isConnected || hasCapacity(size)) {
      messages.add(message);
      charge(size);
    } else {
      lost.accept(message);
    }
  }

  private boolean hasCapacity(long size) {
    return messages.size() < MAX_FRAMES && budget.hasCapacity(bytes, size);
  }

  private void charge(long more) {
    bytes += more;
    budget.add(more);
  }

  @Nullable Message poll() {
    var message = messages.poll();
    if (message != null) {
      charge(-SendQueueBudget.sizeOf(message));
    }
    return message;
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }
}
