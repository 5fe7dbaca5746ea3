package hearsay.engine.node;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.protocol.Message;

/// Replication of the versioned counter, in which the highest version wins. The protocol is
/// deliberately flawed, for teaching. When two operations are concurrent, one is lost. If one is an
/// increment and the other a decrement, replicas end up with equal versions but different values.
final class VersionedReplication implements Replication {
  private final PeerTable peers;
  private final AntiEntropyRound round;
  private final Outbox outbox;
  private final ActorId actor;
  private VersionedCounter state;

  VersionedReplication(
      ActorId actor,
      VersionedCounter state,
      PeerTable peers,
      AntiEntropyRound round,
      Outbox outbox) {
    this.actor = actor;
    this.state = state;
    this.peers = peers;
    this.round = round;
    this.outbox = outbox;
  }

  @Override
  public VersionedCounter state() {
    return state;
  }

  @Override
  public ActorId actor() {
    return actor;
  }

  @Override
  public VersionedCounter outcome(Event.Operate operation) {
    require(
        operation.increments() + operation.decrements() == 1,
        "a versioned counter applies one operation at a time");
    return operation.increments() == 1 ? state.increment() : state.decrement();
  }

  @Override
  public void apply(Event.Operate operation, long nowNanos) {
    var before = state;
    state = outcome(operation);
    pushToAll();
    outbox.acknowledge(operation, before, state);
    round.resetBackoff(nowNanos);
  }

  @Override
  public ReceiveResult receive(Peer from, Message message, long nowNanos) {
    return switch (message) {
      case Message.Pull pull -> {
        var result = adopt(pull.state(), nowNanos);
        outbox.send(from.address(), new Message.Push(state));
        yield result;
      }
      case Message.Push push -> adopt(push.state(), nowNanos);
      case Message.Digest _,
          Message.DigestAck _,
          Message.Request _,
          Message.Delta _,
          Message.State _,
          Message.Prune _,
          Message.Graft _,
          Message.OfRounds _,
          Message.Quorum _,
          Message.Whole _,
          Message.OfOperations _ ->
          ReceiveResult.otherRule(message.kind(), Rule.VERSIONED);
    };
  }

  private ReceiveResult adopt(VersionedCounter other, long nowNanos) {
    if (state.equals(other)) {
      return ReceiveResult.UNCHANGED;
    }
    round.resetBackoff(nowNanos);
    if (!state.adopts(other)) {
      return ReceiveResult.refused(refusal(other));
    }
    state = other;
    pushToAll();
    return ReceiveResult.CHANGED;
  }

  private Detail refusal(VersionedCounter other) {
    return other.versionBits() == state.versionBits()
        ? Detail.of("version.same", other.version())
        : Detail.of("version.old", other.version(), state.version());
  }

  private void pushToAll() {
    var push = new Message.Push(state);
    for (var peer : peers.reachable()) {
      outbox.send(peer.address(), push);
    }
  }

  @Override
  public ReceiveResult mergeState(ReplicaState theirs, Peer from, long nowNanos) {
    return switch (theirs) {
      case VersionedCounter other -> adopt(other, nowNanos);
      case PnCounter _, WholeState _ -> ReceiveResult.UNCHANGED;
    };
  }

  @Override
  public Message stateMessage() {
    return new Message.Push(state);
  }

  @Override
  public void startAntiEntropy(Peer peer, long nowNanos) {
    outbox.send(peer.address(), new Message.Pull(state));
  }
}
