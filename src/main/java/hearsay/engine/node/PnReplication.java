package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.node.peer.ReplyBudget;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Replication of the PN-counter. [Broadcast] pushes deltas, and anti-entropy repairs any that were
/// lost. Every newly merged entry is forwarded.
///
/// An anti-entropy exchange starts when node A sends node B a *digest*:
///
/// - If the states match, B replies with a *digest-ack*.
/// - If they differ, B sends its entries in a *request*, and A replies with a *state* message
///   containing the entries that B is missing.
/// - If they differ but matched earlier ([LastSyncedStates]), each sends a *state* message with
///   only its changes since then.
/// - If they differ and A is a self-announced peer, B replies with its own digest, which swaps the
///   roles.
///
/// [OneWayRepair] handles peers that can receive but not reply.
final class PnReplication implements Replication {
  private final PeerView view;
  private final AntiEntropyRound round;
  private final Outbox outbox;
  private final Overlay overlay;
  private final Broadcast broadcast;
  private final AntiEntropyThrottle throttle;
  private final ReplyBudget replyBudget;
  private final UnrepairableDiffs unrepairable;
  private final LastSyncedStates lastSynced = new LastSyncedStates();
  private final OneWayRepair oneWayRepair;
  private final Incarnation self;
  private PnCounter state;
  private boolean hasReportedFull;

  PnReplication(
      NodeSettings settings,
      PnCounter state,
      PeerTable peers,
      PeerView view,
      AntiEntropyRound round,
      Outbox outbox,
      RandomGenerator random) {
    this.view = view;
    this.round = round;
    this.outbox = outbox;
    this.throttle = new AntiEntropyThrottle(settings.syncIntervalNanos());
    this.replyBudget = new ReplyBudget(settings.syncIntervalNanos(), random);
    this.unrepairable = new UnrepairableDiffs(settings.syncIntervalNanos());
    this.oneWayRepair = new OneWayRepair(outbox, settings.syncIntervalNanos());
    this.state = state;
    this.self = new Incarnation(settings, random, state.tally(settings.actor()));
    this.overlay = new Overlay(settings, peers, view, outbox, random);
    this.broadcast = new Broadcast(overlay, outbox, self);
  }

  @Override
  public PnCounter state() {
    return state;
  }

  @Override
  public ActorId actor() {
    return self.actor();
  }

  @Override
  public PnCounter outcome(Event.Operate operation) {
    return PnCounter.of(actor(), after(operation).tally(actor()));
  }

  @Override
  public void apply(Event.Operate operation, long nowNanos) {
    var before = state;
    setState(after(operation), nowNanos);
    if (!operation.isEmpty()) {
      broadcast.onOwnUpdate(nowNanos);
      broadcast.flush(state, nowNanos);
      round.resetBackoff(nowNanos);
    }
    outbox.acknowledge(operation, before, state);
  }

  private PnCounter after(Event.Operate operation) {
    return state.plus(actor(), operation.increments(), operation.decrements());
  }

  @Override
  public ReceiveResult receive(Peer from, Message message, long nowNanos) {
    return switch (message) {
      case Message.Digest(var theirs) -> onDigest(theirs, from, nowNanos);
      case Message.DigestAck(var theirs) ->
          agrees(theirs, from) ? ReceiveResult.UNCHANGED : differed(theirs, from, nowNanos);
      case Message.Request request -> exchange(request, from, nowNanos);
      case Message.Delta(var entries) -> onDelta(entries, from, nowNanos);
      case Message.State(var entries) -> onState(entries, from, nowNanos);
      case Message.Quorum quorum -> {
        var learned = merge(quorum.entries(), nowNanos);
        broadcast.onQuorumNews(learned.actors(), from, nowNanos);
        broadcast.flush(state, nowNanos);
        yield learned.result();
      }
      case Message.Prune(var actors) -> {
        broadcast.onPrune(actors, from);
        yield ReceiveResult.UNCHANGED;
      }
      case Message.Graft(var actors) -> {
        broadcast.onGraft(actors, from, nowNanos);
        yield ReceiveResult.UNCHANGED;
      }
      case Message.OfRounds _ -> ReceiveResult.UNCHANGED;
      case Message.Pull _, Message.Push _, Message.Whole _, Message.OfOperations _ ->
          ReceiveResult.otherRule(message.kind(), Rule.PN);
    };
  }

  @Override
  public ReceiveResult mergeState(ReplicaState theirs, Peer from, long nowNanos) {
    return merge(theirs.history(), nowNanos).result();
  }

  @Override
  public Message stateMessage() {
    return new Message.State(state);
  }

  @Override
  public Message updateMessage() {
    return new Message.Delta(state.only(List.of(actor())));
  }

  @Override
  public void startAntiEntropy(Peer peer, long nowNanos) {
    if (peer.isKnown()) {
      oneWayRepair.sendIfSilent(peer, state, nowNanos);
    }
    outbox.send(peer.address(), new Message.Digest(digest()));
  }

  @Override
  public void peerUp(Peer peer) {
    if (peer.isKnown() && view.contains(peer)) {
      throttle.prioritize(peer);
    }
    broadcast.peerUp(peer);
  }

  @Override
  public void linkOpened(Peer peer, long nowNanos) {
    overlay.linkOpened(peer, nowNanos);
  }

  @Override
  public void peerUnreachable(Peer peer) {
    throttle.remove(peer);
    lastSynced.interrupted(peer);
    overlay.peerUnreachable(peer);
  }

  @Override
  public void peerSilent(Peer peer, long nowNanos) {
    throttle.remove(peer);
    broadcast.peerSilent(peer, nowNanos);
  }

  @Override
  public void incomingEnded(Peer peer, long nowNanos) {
    broadcast.incomingEnded(peer, nowNanos);
  }

  @Override
  public void connectionLost(Peer peer) {
    overlay.connectionLost(peer);
  }

  @Override
  public void peerForgotten(Peer peer) {
    overlay.peerForgotten(peer);
    replyBudget.peerForgotten(peer);
    oneWayRepair.peerForgotten(peer);
    unrepairable.forget(peer);
    lastSynced.forget(peer);
  }

  @Override
  public void gossipResumed() {
    broadcast.clear();
    overlay.greetAllAgain();
  }

  @Override
  public void finishStep(long nowNanos) {
    broadcast.updateNeighbours(state);
    broadcast.flush(state, nowNanos);
  }

  @Override
  public long nextWakeNanos() {
    return broadcast.nextDueNanos();
  }

  private ReceiveResult onDigest(StateDigest theirs, Peer from, long nowNanos) {
    if (agrees(theirs, from)) {
      unrepairable.forget(from);
      outbox.send(from.address(), new Message.DigestAck(digest()));
      return ReceiveResult.UNCHANGED;
    }
    if (!from.isKnown()) {
      return replyWithDigest(theirs, from, nowNanos);
    }
    if (outbox.isQuiet()) { // in manual mode, the answer must not depend on the time
      outbox.send(from.address(), new Message.Request(null, null, state));
      return ReceiveResult.DIFFERED;
    }
    var next = isBackingOff(theirs, from, nowNanos) ? null : throttle.nextPartner(from, nowNanos);
    if (next != from) {
      outbox.send(from.address(), new Message.DigestAck(digest()));
    }
    if (next == null) {
      return differed(theirs, from, nowNanos);
    }
    if (next == from && ActorLimit.isReached(state)) {
      unrepairable.exchanged(from, state.hash(), theirs.hash(), nowNanos);
    }
    var delta = lastSynced.takeDelta(next, state);
    outbox.send(
        next.address(),
        delta == null ? new Message.Request(null, null, state) : new Message.State(delta));
    round.resetBackoff(nowNanos);
    return ReceiveResult.DIFFERED;
  }

  private boolean agrees(StateDigest theirs, Peer from) {
    boolean isEqual = theirs.hash().equals(state.hash());
    if (!isEqual) {
      lastSynced.differed(from, theirs);
    } else {
      self.confirm(state.tally(actor()));
      if (view.contains(from)) {
        lastSynced.agreed(from, state);
      }
    }
    return isEqual;
  }

  /// Replies to a self-announced peer with a digest instead of the state, because the peer's
  /// address may be spoofed. A sender that is not yet a peer gets no reply, since it was already
  /// sent a digest when its first message arrived.
  private ReceiveResult replyWithDigest(StateDigest theirs, Peer from, long nowNanos) {
    if (from.isReachable) {
      boolean mayAsk = throttle.mayReplyWithDigest(from, nowNanos);
      outbox.send(
          from.address(), mayAsk ? new Message.Digest(digest()) : new Message.DigestAck(digest()));
    }
    return differed(theirs, from, nowNanos);
  }

  /// Defers the repair of a digest mismatch to the next anti-entropy round. The interval between
  /// rounds is reset, unless deltas are probably in flight or the difference cannot be repaired.
  private ReceiveResult differed(StateDigest theirs, Peer from, long nowNanos) {
    if (!throttle.isFlowing(nowNanos) && !isBackingOff(theirs, from, nowNanos)) {
      round.resetBackoff(nowNanos);
    }
    return ReceiveResult.DIFFERED;
  }

  private boolean isBackingOff(StateDigest theirs, Peer from, long nowNanos) {
    return unrepairable.isBackingOff(from, state.hash(), theirs.hash(), nowNanos);
  }

  private ReceiveResult exchange(Message.Request theirs, Peer from, long nowNanos) {
    var reply = replyBudget.grant(from, theirs, state, nowNanos);
    return exchange(reply, theirs.entries(), from, nowNanos);
  }

  /// Merges a peer's state message. If this node remembers an earlier state that it had in common
  /// with the peer, it replies with the local changes made since then.
  private ReceiveResult onState(PnCounter theirs, Peer from, long nowNanos) {
    var delta = lastSynced.takeDelta(from, state);
    if (delta == null) {
      return repair(theirs, from, nowNanos).result();
    }
    throttle.exchanged(from, nowNanos);
    return exchange(delta.deltaSince(theirs), theirs, from, nowNanos);
  }

  /// Sends `reply`, and merges the peer's entries.
  private ReceiveResult exchange(PnCounter reply, PnCounter theirs, Peer from, long nowNanos) {
    if (!reply.isEmpty()) {
      outbox.send(from.address(), new Message.State(reply));
    }
    var learned = repair(theirs, from, nowNanos);
    if (!reply.isEmpty() || !learned.entries().isEmpty()) {
      round.resetBackoff(nowNanos);
    }
    return learned.result();
  }

  private Learned repair(PnCounter theirs, Peer from, long nowNanos) {
    var learned = merge(theirs, nowNanos);
    broadcast.onRepair(learned.actors(), from, nowNanos);
    broadcast.cancelCovered(theirs, state, from);
    return learned;
  }

  private ReceiveResult onDelta(PnCounter entries, Peer from, long nowNanos) {
    if (entries.isEmpty()) {
      overlay.onOffer(from, nowNanos);
      return ReceiveResult.UNCHANGED;
    }
    var duplicates = entries.actorsWhere(state, (sent, had) -> had.covers(sent));
    var learned = merge(entries, nowNanos);
    broadcast.onDelta(learned.actors(), duplicates, from, nowNanos);
    broadcast.cancelCovered(entries, state, from);
    return learned.result();
  }

  private Learned merge(PnCounter sent, long nowNanos) {
    var own = state.tally(actor());
    var theirs = sent.tally(actor());
    boolean isContradicted = self.isContradicted(own, theirs);
    if (isContradicted && self.isPausing(nowNanos)) {
      var learned = add(ActorLimit.admitted(state, self.withoutOwn(sent)), nowNanos);
      return new Learned(learned, ReceiveResult.partial(learned, Incarnation.PAUSE_REASON));
    }
    var entries = ActorLimit.admitted(state, sent);
    var learned = add(entries, nowNanos);
    if (isContradicted) {
      renew(own, theirs, nowNanos);
    } else {
      self.confirm(theirs);
    }
    if (entries.size() == sent.size()) {
      return new Learned(
          learned, learned.isEmpty() ? ReceiveResult.UNCHANGED : ReceiveResult.CHANGED);
    }
    if (!hasReportedFull) {
      hasReportedFull = true;
      outbox.publish(new NodeObservation.StateFilled(state.size()));
    }
    return new Learned(learned, ReceiveResult.partial(learned, ActorLimit.REASON));
  }

  /// Merges the entries, and returns those that were news.
  private PnCounter add(PnCounter entries, long nowNanos) {
    var learned = entries.deltaSince(state);
    if (!learned.isEmpty()) {
      int knownActors = state.size();
      setState(state.merge(learned), nowNanos);
      if (state.size() > knownActors) {
        // In a burst of new actors, their first floods may miss some nodes.
        round.resetBackoff(nowNanos);
      }
    }
    return learned;
  }

  private void renew(Tally own, Tally theirs, long nowNanos) {
    var before = actor();
    var hidden = self.renew(own, theirs, nowNanos);
    if (!hidden.equals(Tally.ZERO)) {
      setState(state.plus(actor(), hidden.increments(), hidden.decrements()), nowNanos);
      broadcast.onOwnUpdate(nowNanos);
      broadcast.flush(state, nowNanos);
    }
    outbox.publish(new NodeObservation.ActorRenewed(before, actor(), Detail.of("renewed"), hidden));
  }

  private void setState(PnCounter next, long nowNanos) {
    state = next;
    throttle.stateChanged(nowNanos);
  }

  private StateDigest digest() {
    return StateDigest.of(actor(), state);
  }

  private record Learned(PnCounter entries, ReceiveResult result) {
    List<ActorId> actors() {
      var actors = new ArrayList<ActorId>(entries.size());
      entries.forEach((actor, _) -> actors.add(actor));
      return actors;
    }
  }
}
