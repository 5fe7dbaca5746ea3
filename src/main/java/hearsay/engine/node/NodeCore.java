package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.BootstrapPeers;
import hearsay.engine.node.peer.FailureDetector;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.PeerStatus;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.Provenance;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.node.peer.UnconfirmedPeers;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.QuorumRequest;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The pure state machine of one node. The same events, times and random numbers always produce the
/// same effects. Not thread-safe. Times are nanoseconds on a monotonic clock.
///
/// After each step, the caller must execute the effects in order and schedule an [Event.Tick] for
/// [#nextWakeNanos].
///
/// A custom rule is the one exception to purity: a step calls the user's code, which may block or
/// fail.
public final class NodeCore {
  private final NodeSettings settings;
  private final Outbox outbox = new Outbox();
  private final PeerTable peers;
  private final FailureDetector detector;
  private final UnconfirmedPeers unconfirmed = new UnconfirmedPeers();
  private final BootstrapPeers bootstrap;
  private final PeerView view;
  private final AntiEntropyRound round;
  private final Replication replication;
  private final LocalOperations localOperations;
  private final Quorums quorums;
  private boolean isManual;
  private boolean answersNext;

  /// Null under the broadcast tree.
  private @Nullable RoundGossip gossip;

  /// Creates a node. `random` is its only source of randomness and must not be shared.
  public NodeCore(NodeSettings settings, RandomGenerator random, long nowNanos) {
    this.settings = settings;
    this.peers = new PeerTable(settings.address(), settings.syncIntervalNanos(), random);
    this.detector = new FailureDetector(peers, settings.syncIntervalNanos());
    this.view = new PeerView(peers, random);
    this.bootstrap = new BootstrapPeers(peers);
    this.round = new AntiEntropyRound(settings.syncIntervalNanos(), random, outbox, nowNanos);
    if (!settings.rule().hasAntiEntropy()) {
      round.turnOff();
    }
    this.replication =
        switch (settings.recovered().state()) {
          case PnCounter state when settings.rule().isOperationBased() ->
              new OperationReplication(settings, state, peers, round, outbox);
          case PnCounter state ->
              settings.bug().affectsReplication()
                  ? new BuggyReplication(settings, state, view, round, outbox)
                  : new PnReplication(settings, state, peers, view, round, outbox, random);
          case VersionedCounter state ->
              new VersionedReplication(settings.actor(), state, peers, round, outbox);
          case WholeState state -> new WholeStateReplication(settings, state, peers, round, outbox);
        };
    boolean isLogged = settings.recovered().kind().isLogged();
    this.localOperations =
        new LocalOperations(
            replication, outbox, isLogged && settings.bug() != InjectedBug.EARLY_ACK);
    this.quorums = new Quorums(settings, peers, replication, localOperations, outbox, random);
  }

  /// Handles one event and returns the effects to execute, in order.
  public List<Effect> step(Event event, long nowNanos) {
    if (!isQuiet() || !startsOwnWork(event)) {
      dispatch(event, nowNanos);
    }
    replication.finishStep(nowNanos);
    quorums.finishStep(nowNanos);
    return outbox.drain();
  }

  private boolean isQuiet() {
    return isManual || gossip != null;
  }

  /// Whether the event would make the node probe, retry or suspect without being asked to.
  private static boolean startsOwnWork(Event event) {
    return event instanceof Event.Tick
        || event instanceof Event.LinkOpened
        || event instanceof Event.ConnectionLost
        || event instanceof Event.IncomingEnded
        || event instanceof Event.PeerUnreachable;
  }

  private void dispatch(Event event, long nowNanos) {
    switch (event) {
      case Event.Operate operation -> localOperations.operate(operation, nowNanos);
      case Event.Apply update -> replication.apply(update, nowNanos);
      case Event.ConfirmWrite(var id, var level, var timeoutNanos) ->
          quorums.start(new QuorumRequest(id, true, level, timeoutNanos), nowNanos);
      case Event.Read(var id, var level, var timeoutNanos) ->
          quorums.start(new QuorumRequest(id, false, level, timeoutNanos), nowNanos);
      case Event.Cancel(var id) -> quorums.cancel(id);
      case Event.RequestsInherited(var history) -> quorums.inherit(history, nowNanos);
      case Event.ReplicasChanged change -> quorums.onReplicasChanged(change);
      case Event.FrameReceived frame -> receive(frame, nowNanos);
      case Event.PeersLearned(var learned) -> learn(learned, Provenance.CONFIGURED, nowNanos);
      case Event.PeersListed(var listed) -> {
        peers.unlist(listed).forEach(peer -> remove(peer, nowNanos));
        learn(peers.admitted(listed), Provenance.LISTED, nowNanos);
        bootstrap.listed(listed);
      }
      case Event.PeersForgotten forgotten -> forgotten.peers().forEach(it -> forget(it, nowNanos));
      case Event.PeerRenamed(var alias, var name) -> rename(alias, name, nowNanos);
      case Event.PeerUnreachable(var address, var reason) -> {
        unconfirmed.remove(address);
        var peer = peers.find(address);
        if (peer != null) {
          onUnreachable(peer, reason, nowNanos);
        }
      }
      case Event.ConnectionOpened(var address) -> onConnectionOpened(address);
      case Event.ConnectionLost(var address) -> onConnectionLost(address, nowNanos);
      case Event.IncomingEnded(var address) -> onIncomingEnded(address, nowNanos);
      case Event.LinkOpened opened -> {
        quorums.onLinkOpened(opened.peer());
        var peer = peers.find(opened.peer());
        if (peer != null) {
          onLinkOpened(peer, nowNanos);
        }
      }
      case Event.Persisted _ -> localOperations.persisted(nowNanos);
      case Event.PersistFailed(var reason, var isUnknown) -> {
        quorums.onDiskFailure();
        localOperations.failed(reason, isUnknown, nowNanos);
      }
      case Event.RoundRequested _ when isQuiet() -> startManualRound(nowNanos);
      case Event.RoundRequested _ -> startRound(nowNanos);
      case Event.DeliveryChanged(var manual) -> {
        isManual = manual;
        onModeChanged(nowNanos);
      }
      case Event.GossipChanged change -> {
        gossip = change.mode().hasRounds() ? new RoundGossip(change, replication, outbox) : null;
        onModeChanged(nowNanos);
      }
      case Event.RoundPhase phase ->
          Objects.requireNonNull(gossip, "the tree has no rounds").enter(phase);
      case Event.Share(var receivers, var isWhole) -> {
        var message = isWhole ? replication.stateMessage() : replication.updateMessage();
        receivers.forEach(receiver -> outbox.sendEvenIfQuiet(receiver, message));
      }
      case Event.AnswerAllowed _ -> answersNext = true;
      case Event.Tick _ -> tick(nowNanos);
    }
  }

  private void onConnectionOpened(PeerAddress address) {
    var peer = peers.find(address);
    var target = peer != null ? peer : unconfirmed.find(address);
    if (target != null) {
      peers.reached(target);
    }
  }

  private void onConnectionLost(PeerAddress address, long nowNanos) {
    quorums.onConnectionLost(address, nowNanos);
    unconfirmed.remove(address);
    var peer = peers.find(address);
    if (peer != null && peer.isKnown()) {
      replication.connectionLost(peer);
    } else if (peer != null) {
      onUnreachable(peer, Detail.of("peer.ended"), nowNanos);
    }
  }

  private void onIncomingEnded(PeerAddress address, long nowNanos) {
    var peer = peers.find(address);
    if (peer != null) {
      replication.incomingEnded(peer, nowNanos);
    }
  }

  private void onModeChanged(long nowNanos) {
    if (outbox.isQuiet() && !isQuiet()) {
      replication.gossipResumed();
    }
    outbox.setQuiet(isQuiet());
    quorums.setTimeStopped(isQuiet(), nowNanos);
    // A quiet node answers no probe, so silence proves nothing.
    for (var status : peers.statuses()) {
      var peer = peers.find(status.address());
      if (peer != null) {
        revive(peer, Detail.of("peer.learned"), nowNanos);
      }
    }
    round.resetBackoff(nowNanos);
  }

  /// Returns the replica's state, excluding local operations whose log write is still pending.
  public ReplicaState state() {
    return replication.state();
  }

  public ActorId actor() {
    return replication.actor();
  }

  /// Whether an [Effect.Persist] is pending.
  public boolean isPersisting() {
    return localOperations.isPersisting();
  }

  /// Returns when the next [Event.Tick] is due, or [Long#MAX_VALUE] if none is needed.
  public long nextWakeNanos() {
    if (isQuiet()) {
      return quorums.nextWakeNanos();
    }
    long roundNanos = peers.isEmpty() ? Long.MAX_VALUE : round.nextNanos();
    return Math.min(Math.min(roundNanos, replication.nextWakeNanos()), quorums.nextWakeNanos());
  }

  /// Returns why a request at this level would be refused now, or null if it would be accepted.
  /// Check this before applying a write, because a write is never rolled back.
  public @Nullable Detail quorumRefusal(ConsistencyLevel level, boolean isWrite) {
    return quorums.refusal(level, isWrite);
  }

  /// Returns the number of writes and reads that are waiting for a quorum.
  public int pendingQuorums() {
    return quorums.pendingCount();
  }

  public ReplicaSet replicas() {
    return quorums.replicas();
  }

  /// Returns all peers, sorted by address.
  public List<PeerStatus> peers() {
    return peers.statuses();
  }

  private void receive(Event.FrameReceived frame, long nowNanos) {
    var before = replication.state();
    var result = handle(frame, nowNanos);
    answersNext = false;
    outbox.publish(
        new NodeObservation.FrameHandled(
            frame.sender(),
            frame.message().kind(),
            result.reception(),
            result.reason(),
            before,
            replication.state(),
            result.handled()));
  }

  private ReceiveResult handle(Event.FrameReceived frame, long nowNanos) {
    var kind = frame.message().kind();
    if (!frame.message().isFor(settings.rule())) {
      return ReceiveResult.otherRule(kind, settings.rule());
    }
    if (gossip != null) {
      return gossip.receive(peers.find(frame.sender()), frame.message(), nowNanos);
    }
    quorums.onMessageFrom(frame.sender());
    var peer = peers.find(frame.sender());
    if (peer != null) {
      onMessageFrom(peer, nowNanos);
    }
    if (kind.isQuorum()) {
      return quorums.receive(frame.sender(), peer, (Message.Quorum) frame.message(), nowNanos);
    }
    if (peer != null) {
      if (answersNext) {
        outbox.allow(it -> it.to().equals(peer.address()) && isAnswer(it.message()));
      }
      var result = replication.receive(peer, frame.message(), nowNanos);
      peers.handled(peer, kind, result, nowNanos);
      return result;
    }
    if (peers.isForgotten(frame.sender())) {
      return ReceiveResult.ignored(Detail.of("sender.gone"));
    }
    if (!settings.rule().supportsExternalNodes()) {
      return ReceiveResult.ignored(Detail.of("sender.unknown"));
    }
    var refusal = peers.refusal(frame.sender());
    if (refusal != null) {
      return ReceiveResult.ignored(Detail.of("sender.refused", refusal));
    }
    return replication.receive(admitSender(frame.sender(), nowNanos), frame.message(), nowNanos);
  }

  /// Whether a message to a node that has asked is no part of the broadcast tree.
  private static boolean isAnswer(Message message) {
    return !(message instanceof Message.Delta
        || message instanceof Message.Prune
        || message instanceof Message.Graft);
  }

  /// Handles an unknown sender. The sender's first message triggers a probe, and its second message
  /// makes it a peer.
  private Peer admitSender(PeerAddress address, long nowNanos) {
    var sender = unconfirmed.find(address);
    if (sender == null) {
      sender = unconfirmed.add(address);
      startAntiEntropy(sender, nowNanos);
    } else if (ensureCapacity(Provenance.CLAIMED, nowNanos)) {
      unconfirmed.remove(address);
      peers.recordContact(sender, nowNanos);
      detector.revive(sender);
      add(sender, Detail.of("peer.spoke"));
      round.resetBackoff(nowNanos);
    }
    return sender;
  }

  private void onMessageFrom(Peer peer, long nowNanos) {
    boolean isFirst = peer.isOnlyListed();
    peers.recordContact(peer, nowNanos);
    if (isFirst && peer.isActive() && !view.contains(peer)) {
      offerToView(peer);
    }
    revive(peer, Detail.of("peer.heard"), nowNanos);
  }

  private void learn(List<PeerAddress> addresses, Provenance provenance, long nowNanos) {
    boolean isFirst = peers.isEmpty();
    boolean isNew = false;
    for (var address : addresses) {
      var known = peers.find(address);
      if (known != null) {
        upgradeProvenance(known, provenance);
      } else if (peers.refusal(address) == null && ensureCapacity(provenance, nowNanos)) {
        unconfirmed.remove(address);
        add(new Peer(address, provenance), Detail.of("peer.learned"));
        isNew = true;
      }
    }
    if (isNew) {
      round.scheduleSoon(nowNanos);
    }
    if (isNew && isFirst) {
      // A restarted node may be stale, so it syncs now instead of waiting for the first round.
      peers.sample(1, view.members()::contains).forEach(peer -> startAntiEntropy(peer, nowNanos));
    }
  }

  private void upgradeProvenance(Peer peer, Provenance provenance) {
    boolean wasKnown = peer.isKnown();
    peers.setProvenance(peer, Collections.min(List.of(peer.provenance, provenance)));
    if (!wasKnown && peer.isReachable) {
      offerToView(peer);
    }
  }

  /// Evicts a lower-priority peer if the peer table is full, and returns whether a new peer fits.
  private boolean ensureCapacity(Provenance newcomer, long nowNanos) {
    if (!peers.isFull()) {
      return true;
    }
    var weakest = peers.evictionCandidate(newcomer);
    if (weakest != null) {
      remove(weakest, nowNanos);
    }
    return weakest != null;
  }

  private void add(Peer peer, Detail reason) {
    peers.add(peer);
    offerToView(peer);
    outbox.publish(new NodeObservation.PeerChanged(peer.address(), PeerState.ACTIVE, reason));
  }

  private void forget(PeerAddress address, long nowNanos) {
    unconfirmed.remove(address);
    peers.forget(address);
    var peer = peers.find(address);
    if (peer != null) {
      remove(peer, nowNanos);
    }
  }

  /// Replaces an alias with the peer's real address. Messages from the alias are still accepted.
  private void rename(PeerAddress alias, PeerAddress name, long nowNanos) {
    quorums.onAliasFound(alias, name);
    unconfirmed.remove(alias);
    var peer = peers.find(alias);
    if (peer != null) {
      remove(peer, nowNanos);
      outbox.disconnect(alias);
      learn(List.of(name), peer.provenance, nowNanos);
    }
  }

  private void remove(Peer peer, long nowNanos) {
    peers.remove(peer);
    replication.peerUnreachable(peer);
    replication.peerSilent(peer, nowNanos);
    replication.peerForgotten(peer);
    view.replace(peer);
    outbox.publish(new NodeObservation.PeerRemoved(peer.address()));
  }

  private void onLinkOpened(Peer peer, long nowNanos) {
    markActive(peer, Detail.of("peer.opened"));
    offerToView(peer);
    replication.linkOpened(peer, nowNanos);
    round.resetBackoff(nowNanos);
    if (view.contains(peer)) {
      startAntiEntropy(peer, nowNanos);
    }
  }

  /// Marks the peer active. A peer that timed out but stayed reachable is not re-added to the
  /// broadcast trees, because restoring pruned links would add load to an already slow cluster.
  private void revive(Peer peer, Detail reason, long nowNanos) {
    boolean wasOnlySilent = peer.isReachable && view.contains(peer);
    if (markActive(peer, reason)) {
      if (!wasOnlySilent) {
        offerToView(peer);
      }
      round.resetBackoff(nowNanos);
    }
  }

  /// Returns whether the peer was inactive.
  private boolean markActive(Peer peer, Detail reason) {
    boolean isRevived = detector.revive(peer);
    if (isRevived) {
      outbox.publish(new NodeObservation.PeerChanged(peer.address(), peer.state, reason));
    }
    return isRevived;
  }

  private void offerToView(Peer peer) {
    view.offer(peer);
    replication.peerUp(peer);
  }

  private void onUnreachable(Peer peer, Detail reason, long nowNanos) {
    if (peers.markUnreachable(peer)) {
      replication.peerUnreachable(peer);
      var substitute = view.replace(peer);
      if (substitute != null) {
        // After a mass failure it may be dead too, and a round would find only one such peer.
        startAntiEntropy(substitute, nowNanos);
      }
    }
    recordFailure(peer, reason, nowNanos);
  }

  private void recordFailure(Peer peer, Detail reason, long nowNanos) {
    if (detector.recordFailure(peer, nowNanos)) {
      outbox.publish(new NodeObservation.PeerChanged(peer.address(), peer.state, reason));
      if (peer.isGone()) {
        outbox.disconnect(peer.address());
      }
      replication.peerSilent(peer, nowNanos);
    }
    if (peer.isGone()) {
      if (!peer.isKnown() && peers.markUnreachable(peer)) {
        replication.peerUnreachable(peer);
      }
      view.replace(peer);
    }
  }

  private void tick(long nowNanos) {
    if (!peers.isEmpty() && nowNanos >= round.nextNanos()) {
      startRound(nowNanos);
    }
  }

  private void startRound(long nowNanos) {
    if (round.isOff()) {
      return;
    }
    for (var peer : detector.overdue(nowNanos)) {
      recordFailure(peer, Detail.of("peer.silent"), nowNanos);
    }
    peers.expired(nowNanos).forEach(peer -> remove(peer, nowNanos));
    round.begin(nowNanos);
    var targets = targets(nowNanos);
    targets.forEach(peer -> startAntiEntropy(peer, nowNanos));
    outbox.publish(
        new NodeObservation.RoundStarted(
            targets.stream().map(Peer::address).toList(), round.nextNanos()));
  }

  /// Asks every peer, so that the user and not chance decides who is heard. Nobody is suspected.
  private void startManualRound(long nowNanos) {
    if (gossip == null && !round.isOff()) {
      outbox.allow(it -> it.message().kind().opensExchange());
      var targets = peers.statuses().stream().map(PeerStatus::address).toList();
      targets.forEach(
          it -> replication.startAntiEntropy(Objects.requireNonNull(peers.find(it)), nowNanos));
      outbox.publish(new NodeObservation.RoundStarted(targets, round.nextNanos()));
    }
  }

  private List<Peer> targets(long nowNanos) {
    var choice = new AntiEntropyTargets(peers, view, round);
    var targets = choice.regular(settings.maxSyncPeers());
    if (view.members().stream().filter(Peer::isKnown).allMatch(Peer::isOnlyListed)) {
      var next = bootstrap.next(peer -> !targets.contains(peer));
      if (targets.addAll(next)) {
        round.resetBackoff(nowNanos); // until a peer answers or all have been tried
      }
    }
    choice.addOccasional(targets);
    return targets;
  }

  private void startAntiEntropy(Peer peer, long nowNanos) {
    if (!round.isOff()) {
      replication.startAntiEntropy(peer, nowNanos);
      detector.probeSent(peer, nowNanos);
    }
  }
}
