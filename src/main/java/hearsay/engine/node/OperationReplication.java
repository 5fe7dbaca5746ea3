package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Handling.Outcome;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.List;

/// The operation-based counter (Shapiro, Preguiça, Baquero, Zawirski: "A comprehensive study of
/// convergent and commutative replicated data types", 2011, specification 5).
///
/// An author sends each operation to all its peers, and a [DeliveryBuffer] decides when they apply
/// it. Nobody relays it, because relaying in order would hide the anomalies. In FIFO and causal
/// order, anti-entropy resends what a peer lacks, from any node that has delivered it.
final class OperationReplication implements Replication {
  /// The most operations that a node keeps. Authors stop far earlier, but each side of a partition
  /// can reach [StampedOperation#MAX_OPERATIONS] by itself.
  static final int MAX_KEPT = 20 * StampedOperation.MAX_OPERATIONS;

  private final ActorId actor;
  private final PeerTable peers;
  private final AntiEntropyRound round;
  private final Outbox outbox;
  private final boolean hasAntiEntropy;

  /// The operations that this node has delivered, in that order. It is empty without anti-entropy.
  private final List<StampedOperation> kept = new ArrayList<>();

  private DeliveryBuffer buffer;
  private PnCounter entries;
  private Message lastUpdate = new Message.Resend(List.of());

  OperationReplication(
      NodeSettings settings,
      PnCounter entries,
      PeerTable peers,
      AntiEntropyRound round,
      Outbox outbox) {
    this.actor = settings.actor();
    this.entries = entries;
    this.peers = peers;
    this.round = round;
    this.outbox = outbox;
    this.hasAntiEntropy = settings.rule().hasAntiEntropy();
    this.buffer = DeliveryBuffer.empty(settings.rule().deliveryOrder().orElseThrow());
    var earlier = settings.recovered().operations();
    if (earlier != null) {
      buffer = earlier.buffer();
      earlier.delivered().forEach(this::keep);
    }
  }

  @Override
  public PnCounter state() {
    return entries;
  }

  @Override
  public ActorId actor() {
    return actor;
  }

  @Override
  public void apply(Event.Apply event, long nowNanos) {
    if (buffer.vector().version().longValue() >= StampedOperation.MAX_OPERATIONS) {
      outbox.refuse(
          event.operation(), Detail.of("operations.limit", StampedOperation.MAX_OPERATIONS));
      return;
    }
    var before = entries;
    var operation = buffer.stamp(actor, ((Operation.OnCounter) event.operation()).signedAmount());
    var _ = handle(operation);
    var tally = operation.tally();
    outbox.publish(
        new NodeObservation.OperationsApplied(
            tally.increments(), tally.decrements(), before, entries, null, operation));
    lastUpdate = new Message.Broadcast(operation);
    // Also to a peer that seems unreachable: without anti-entropy, nothing would correct that view.
    peers.statuses().forEach(peer -> outbox.send(peer.address(), lastUpdate));
    outbox.acknowledge();
    round.resetBackoff(nowNanos);
  }

  @Override
  public ReceiveResult receive(Peer from, Message message, long nowNanos) {
    if (message instanceof Message.VectorDigest(var theirs)) {
      return answer(from, theirs, nowNanos);
    }
    if (message.operations().stream().anyMatch(this::isForged)) {
      return ReceiveResult.refused(Detail.of("operations.forged"));
    }
    if (kept.size() + message.operations().size() > MAX_KEPT) {
      return ReceiveResult.refused(Detail.of("operations.limit", MAX_KEPT));
    }
    var handled = new ArrayList<Handling>();
    message.operations().forEach(operation -> handled.addAll(handle(operation)));
    var result = summary(List.copyOf(handled));
    if (result.reception() != Reception.KNEW) {
      round.resetBackoff(nowNanos);
    }
    return result;
  }

  /// Whether the operation counts updates that this replica has not made. In arrival order, another
  /// node's vector may rightly count an update twice.
  private boolean isForged(StampedOperation operation) {
    return buffer.order() == DeliveryOrder.ARRIVAL
        ? operation.author().equals(actor)
        : operation.vector().tally(actor).increments() > buffer.delivered(actor);
  }

  private List<Handling> handle(StampedOperation operation) {
    var result = buffer.receive(operation);
    buffer = result.buffer();
    for (var handling : result.handled()) {
      if (handling.isApplied()) {
        entries = handling.operation().applyTo(entries);
        keep(handling.operation());
      }
    }
    return result.handled();
  }

  private void keep(StampedOperation operation) {
    if (hasAntiEntropy) {
      kept.add(operation);
    }
  }

  private static ReceiveResult summary(List<Handling> handled) {
    var outcomes = handled.stream().map(Handling::outcome).toList();
    if (outcomes.contains(Outcome.DELIVERED)) {
      return new ReceiveResult(Reception.CHANGED, Detail.NONE, handled);
    }
    if (outcomes.contains(Outcome.BUFFERED)) {
      return new ReceiveResult(Reception.BUFFERED, Detail.NONE, handled);
    }
    return outcomes.contains(Outcome.OVERFLOWED)
        ? new ReceiveResult(
            Reception.REFUSED, Detail.of("operations.full", DeliveryBuffer.MAX_BUFFERED), handled)
        : new ReceiveResult(Reception.KNEW, Detail.NONE, handled);
  }

  private ReceiveResult answer(Peer peer, PnCounter theirs, long nowNanos) {
    var missing =
        kept.stream().filter(it -> it.number() > theirs.tally(it.author()).increments()).toList();
    outbox.send(peer.address(), new Message.Resend(missing));
    if (theirs.equals(buffer.vector())) {
      return ReceiveResult.UNCHANGED;
    }
    round.resetBackoff(nowNanos);
    return ReceiveResult.DIFFERED;
  }

  @Override
  public Message stateMessage() {
    throw new IllegalStateException("the operation-based counter never sends its state");
  }

  @Override
  public Message updateMessage() {
    return lastUpdate;
  }

  @Override
  public void startAntiEntropy(Peer peer, long nowNanos) {
    outbox.send(peer.address(), new Message.VectorDigest(buffer.vector()));
  }
}
