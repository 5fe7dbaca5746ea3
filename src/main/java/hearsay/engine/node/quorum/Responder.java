package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/// The replica's side of the quorum protocol. It delays each answer until the answer is true of the
/// disk, so that a crash cannot undo anything that the replica has confirmed or reported.
public final class Responder {
  private record Source(PeerAddress coordinator, boolean isWrite) {}

  private record Request(long id, PnCounter mustBeDurable) {}

  private final LocalReplica local;
  private final Map<Source, Deque<Request>> waiting = new LinkedHashMap<>();

  public Responder(LocalReplica local) {
    this.local = local;
  }

  /// Queues a write after its entries were merged. If the merge rejected any, it gets no answer.
  public void onWrite(PeerAddress from, Message.Write write) {
    if (local.state().covers(write.entries())) {
      add(new Source(from, true), new Request(write.id(), write.entries()));
    }
  }

  public void onRead(PeerAddress from, Message.Read read) {
    add(new Source(from, false), new Request(read.id(), local.state()));
  }

  private void add(Source source, Request request) {
    var queue = waiting.computeIfAbsent(source, _ -> new ArrayDeque<>());
    if (queue.size() == RequestStream.MAX_IN_FLIGHT) {
      queue.removeLast(); // the answer to the newer request covers it
    }
    queue.add(request);
  }

  /// Answers the requests that no longer wait for the disk.
  public void answer() {
    waiting.forEach(this::answer);
    waiting.values().removeIf(Deque::isEmpty);
  }

  private void answer(Source source, Deque<Request> queue) {
    var durable = local.durableState();
    while (!queue.isEmpty() && durable.covers(queue.getFirst().mustBeDurable())) {
      long id = queue.removeFirst().id();
      local.send(
          source.coordinator(),
          source.isWrite()
              ? new Message.WriteAck(id)
              : new Message.ReadReply(id, durable.hash(), durable));
    }
  }

  public boolean isWaitingForDisk() {
    return !waiting.isEmpty();
  }

  /// Drops the waiting requests, so that a failing disk is retried only when one is retransmitted.
  public void onDiskFailure() {
    waiting.clear();
  }
}
