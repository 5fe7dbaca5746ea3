package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.quorum.RequestId.Role;
import hearsay.engine.node.quorum.RequestStream.Kind;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The replica's side of the quorum protocol. Safety rests on three invariants:
///
/// 1. An answer is sent only once it is true of the disk, so a crash cannot undo it.
/// 2. The states chosen for reads form a chain: each contains all earlier ones.
/// 3. A state chosen for a read contains every write that the replica has confirmed until then.
///
/// The chosen state is normally the node's current state. While a linearizable read is repeated, it
/// is the *held* state, which grows only by what readers send. New reads and the confirmations of
/// newer writes then wait. Ending a hold at any time is safe.
public final class Responder {
  /// Ends a hold whose reader has crashed or become unreachable.
  static final long MAX_HOLD_NANOS = 500_000_000L;

  private record Source(PeerAddress coordinator, Kind kind) {}

  /// `state` is a write's entries or the state chosen for a read.
  private record Request(long id, PnCounter state) {}

  private final LocalReplica local;
  private final Map<Source, Deque<Request>> waiting = new LinkedHashMap<>();

  /// The ID of each source's newest read that waits for the hold to end.
  private final Map<Source, Long> postponed = new LinkedHashMap<>();

  private final Set<PeerAddress> holders = new HashSet<>();
  private @Nullable PnCounter held;
  private long heldUntilNanos = Long.MAX_VALUE;

  public Responder(LocalReplica local) {
    this.local = local;
  }

  /// Handles a message whose entries the node has already merged.
  public void receive(PeerAddress from, Message.Quorum message, long nowNanos) {
    switch (message) {
      case Message.Write(var id, var entries) -> {
        if (local.state().covers(entries)) { // the merge may have rejected some
          add(new Source(from, Kind.WRITE), new Request(id, entries));
        }
      }
      case Message.Read read -> onRead(from, read, nowNanos);
      case Message.ReadRepair(var entries) when entries.isEmpty() -> release(from);
      case Message.ReadRepair(var entries) -> addToHeld(entries);
      case Message.WriteAck _, Message.ReadReply _ -> {}
    }
  }

  private void onRead(PeerAddress from, Message.Read read, long nowNanos) {
    var id = RequestId.decode(read.id());
    var role = id == null ? Role.PLAIN : id.role();
    var source = new Source(from, role == Role.PLAIN ? Kind.READ : Kind.LINEARIZABLE);
    if (role == Role.PROPOSE) {
      if (held == null) {
        held = local.state();
        heldUntilNanos = nowNanos + MAX_HOLD_NANOS;
      }
      holders.add(from);
      addToHeld(read.entries());
      postponed.remove(source);
      choose(source, read.id());
      return;
    }
    if (role == Role.OPEN) { // the coordinator's previous agreement is over
      waiting.remove(source);
      release(from);
    }
    if (held == null) {
      choose(source, read.id());
    } else {
      postponed.put(source, read.id());
    }
  }

  private void addToHeld(PnCounter entries) {
    if (held != null && local.state().covers(entries)) {
      held = held.merge(entries);
    }
  }

  private void release(PeerAddress holder) {
    if (holders.remove(holder) && holders.isEmpty()) {
      endHold();
    }
  }

  private void endHold() {
    held = null;
    heldUntilNanos = Long.MAX_VALUE;
    holders.clear();
    postponed.forEach(this::choose);
    postponed.clear();
  }

  /// Chooses the state to report. A preview lets a linearizable read go on while the disk works.
  private void choose(Source source, long id) {
    var state = held == null ? local.state() : held;
    var fields = source.kind() == Kind.LINEARIZABLE ? RequestId.decode(id) : null;
    if (fields != null && !local.durableState().covers(state)) {
      long previewId = fields.with(Role.PREVIEW).encode();
      local.send(source.coordinator(), new Message.ReadReply(previewId, state.hash(), state));
    }
    add(source, new Request(id, state));
  }

  private void add(Source source, Request request) {
    var queue = waiting.computeIfAbsent(source, _ -> new ArrayDeque<>());
    if (queue.size() == RequestStream.MAX_IN_FLIGHT) {
      queue.removeLast(); // the answer to the newer request covers it
    }
    queue.add(request);
  }

  /// Answers the requests that wait for neither the disk nor a hold.
  public void answer(long nowNanos) {
    if (held != null && nowNanos >= heldUntilNanos) {
      endHold();
    }
    if (!waiting.isEmpty()) {
      waiting.forEach(this::answer);
      waiting.values().removeIf(Deque::isEmpty);
    }
  }

  private void answer(Source source, Deque<Request> queue) {
    var durable = local.durableState();
    while (!queue.isEmpty() && durable.covers(queue.getFirst().state())) {
      long id = queue.getFirst().id();
      var state = queue.getFirst().state();
      if (source.kind() != Kind.WRITE) {
        local.send(source.coordinator(), new Message.ReadReply(id, state.hash(), state));
      } else if (held == null || held.covers(state)) {
        local.send(source.coordinator(), new Message.WriteAck(id));
      } else {
        return;
      }
      queue.removeFirst();
    }
  }

  /// Returns when the hold expires, or [Long#MAX_VALUE] if there is none.
  public long nextWakeNanos() {
    return heldUntilNanos;
  }

  /// Whether a write, or else a read, needs a state that is not on disk.
  public boolean isWaitingForDisk(boolean isWrite) {
    for (var entry : waiting.entrySet()) {
      if ((entry.getKey().kind() == Kind.WRITE) == isWrite
          && !entry.getValue().stream().allMatch(it -> local.durableState().covers(it.state()))) {
        return true;
      }
    }
    return false;
  }

  /// Drops the waiting requests, so that a failing disk is retried only when one is retransmitted.
  public void onDiskFailure() {
    waiting.clear();
  }
}
