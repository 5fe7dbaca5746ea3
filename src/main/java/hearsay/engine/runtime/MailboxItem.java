package hearsay.engine.runtime;

import hearsay.engine.net.transport.FrameId;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.MessageWeight;
import java.util.concurrent.CompletableFuture;

/// An entry in a node's [Mailbox]. Local operations are queued separately, in [OperationQueue].
sealed interface MailboxItem {
  record Arrival(FrameId id, Frame frame, int weight) implements MailboxItem {
    Arrival(FrameId id, Frame frame) {
      this(id, frame, MessageWeight.received(frame.message()));
    }
  }

  /// A node event other than a received frame.
  record Notice(Event event) implements MailboxItem {}

  /// A barrier that completes when all earlier items have been handled. A barrier is queued in
  /// every flow of the [FairQueue]. Confined to the node's event loop.
  final class Barrier implements MailboxItem {
    private final CompletableFuture<Boolean> reached;
    private int remainingFlows;

    Barrier(CompletableFuture<Boolean> reached) {
      this.reached = reached;
    }

    void queuedIn(int flows) {
      remainingFlows = flows;
    }

    void passed() {
      remainingFlows--;
      if (remainingFlows == 0) {
        reached.complete(true);
      }
    }
  }
}
