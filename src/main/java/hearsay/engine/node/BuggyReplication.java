package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// PN-counter replication with an [InjectedBug]. It is a separate class so that [PnReplication]
/// stays readable. It floods full states, and each anti-entropy round compares digests. The
/// injected bugs are confined to [BuggyState#merge] and [#entriesToSend].
final class BuggyReplication implements Replication {
  private final InjectedBug bug;
  private final PeerView view;
  private final AntiEntropyRound round;
  private final Outbox outbox;
  private final ActorId actor;
  private BuggyState replica;

  BuggyReplication(
      NodeSettings settings,
      PnCounter state,
      PeerView view,
      AntiEntropyRound round,
      Outbox outbox) {
    this.bug = settings.bug();
    this.view = view;
    this.round = round;
    this.outbox = outbox;
    this.actor = settings.actor();
    this.replica = new BuggyState(state, settings.recovered().writtenNanos());
  }

  @Override
  public PnCounter state() {
    return replica.counter();
  }

  @Override
  public ActorId actor() {
    return actor;
  }

  @Override
  public PnCounter outcome(Event.Operate operation) {
    return PnCounter.of(actor, after(operation).tally(actor));
  }

  private PnCounter after(Event.Operate operation) {
    return state().plus(actor, operation.increments(), operation.decrements());
  }

  @Override
  public void apply(Event.Operate operation, long nowNanos) {
    var before = state();
    if (!operation.isEmpty()) {
      replica = replica.written(after(operation), nowNanos);
      push(null);
      round.resetBackoff(nowNanos);
    }
    outbox.acknowledge(operation, before, state());
  }

  @Override
  public ReceiveResult receive(Peer from, Message message, long nowNanos) {
    return switch (message) {
      case Message.Digest(var theirs) -> {
        boolean isEqual = theirs.hash().equals(state().hash());
        outbox.send(
            from.address(),
            isEqual
                ? new Message.DigestAck(digest())
                : new Message.Request(null, null, entriesToSend()));
        yield isEqual ? ReceiveResult.UNCHANGED : differed(nowNanos);
      }
      case Message.DigestAck(var theirs) ->
          theirs.hash().equals(state().hash()) ? ReceiveResult.UNCHANGED : differed(nowNanos);
      case Message.Request(_, _, var entries) -> {
        outbox.send(from.address(), new Message.State(entriesToSend()));
        yield merge(entries, from, nowNanos);
      }
      case Message.Delta(var entries) -> merge(entries, from, nowNanos);
      case Message.State(var entries) -> merge(entries, from, nowNanos);
      case Message.Quorum _ -> ReceiveResult.ignored(Detail.of("quorum.unsupported"));
      case Message.Prune _, Message.Graft _, Message.OfRounds _ -> ReceiveResult.UNCHANGED;
      case Message.Pull _, Message.Push _, Message.Whole _, Message.OfOperations _ ->
          ReceiveResult.otherRule(message.kind(), Rule.PN);
    };
  }

  /// Merges a received state, and forwards the result only if the received state had new updates.
  /// With the `ADDITION` bug, even a duplicate changes the local state. If every change were
  /// forwarded, nodes would keep sending until a total reached its limit.
  private ReceiveResult merge(PnCounter sent, Peer from, long nowNanos) {
    var before = state();
    var theirs = BuggyState.of(sent);
    boolean hasNewUpdates = !before.covers(ActorLimit.admitted(before, theirs.counter()));
    replica = replica.merge(theirs, bug);
    if (state().equals(before)) {
      return ReceiveResult.UNCHANGED;
    }
    if (hasNewUpdates && bug != InjectedBug.SILENCE) {
      push(from);
    }
    round.resetBackoff(nowNanos);
    return ReceiveResult.CHANGED;
  }

  private PnCounter entriesToSend() {
    return switch (bug) {
      case SILENCE -> state().only(List.of(actor));
      case CLOCK -> replica.stamped();
      case ADDITION, SUMS, NONE, EARLY_ACK, AMNESIA -> state();
    };
  }

  private void push(@Nullable Peer source) {
    var delta = new Message.Delta(entriesToSend());
    for (var peer : view.members()) {
      if (peer != source && peer.isReachable) {
        outbox.send(peer.address(), delta);
      }
    }
  }

  @Override
  public Message stateMessage() {
    return new Message.Delta(entriesToSend());
  }

  @Override
  public void startAntiEntropy(Peer peer, long nowNanos) {
    outbox.send(peer.address(), new Message.Digest(digest()));
  }

  private StateDigest digest() {
    return StateDigest.of(actor, state());
  }

  private ReceiveResult differed(long nowNanos) {
    round.resetBackoff(nowNanos);
    return ReceiveResult.DIFFERED;
  }
}
