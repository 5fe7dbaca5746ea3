package hearsay.engine.runtime;

import hearsay.engine.net.transport.FrameId;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.MessageWeight;
import java.util.concurrent.CompletableFuture;

/// An entry in a node's [Mailbox].
sealed interface MailboxItem {
  /// A client's update or quorum call. It only passes through the mailbox, to stay behind earlier
  /// notices. `enqueue` then adds it to the [OperationQueue] or to [QuorumRequests].
  record Request(Runnable enqueue) implements MailboxItem {}

  /// An item that waits for its turn in the [FairQueue].
  sealed interface Scheduled extends MailboxItem {}

  record Arrival(FrameId id, Frame frame, int weight) implements Scheduled {
    Arrival(FrameId id, Frame frame) {
      this(id, frame, MessageWeight.received(frame.message()));
    }
  }

  /// A local event, such as a new peer list or a lost connection.
  record Notice(Event event) implements Scheduled {}

  /// A barrier that completes when all earlier items have been handled. A barrier is queued in
  /// every flow of the [FairQueue]. Confined to the node's event loop.
  final class Barrier implements Scheduled {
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
