package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.peer.Loopback;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.Provenance;
import hearsay.engine.node.peer.ReceiveResult;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.Coordinator;
import hearsay.engine.node.quorum.ListMismatch;
import hearsay.engine.node.quorum.LocalReplica;
import hearsay.engine.node.quorum.PastInput;
import hearsay.engine.node.quorum.QuorumRequest;
import hearsay.engine.node.quorum.QuorumStatus;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.node.quorum.Responder;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Connects the quorum protocol to a node's state, log and outbox. The node is one of its own
/// replicas, and its messages to itself are delivered within the same step.
final class Quorums implements LocalReplica {
  private final NodeSettings settings;
  private final PeerTable peers;
  private final Replication replication;
  private final LocalOperations operations;
  private final Outbox outbox;
  private final RandomGenerator random;
  private final Responder responder = new Responder(this);
  private final Queue<Message.Quorum> toSelf = new ArrayDeque<>(0);
  private ReplicaSet replicas = ReplicaSet.NONE;
  private boolean isPeersOnly;

  /// Null until the first request, so that a node that only gossips keeps no state per replica.
  private @Nullable Coordinator coordinator;

  private boolean hasNewInput;
  private long syncNanos = Long.MAX_VALUE;

  /// The time of requests, retries and holds, which stands still during manual delivery.
  private final StoppableTime time = new StoppableTime();

  /// Null unless [#inherit] is running.
  private @Nullable Recall recall;

  /// The node's state at a point in its history, and the last status of each open request.
  private static final class Recall {
    PnCounter state = PnCounter.empty();
    final Map<Long, QuorumStatus> statuses = new LinkedHashMap<>();
  }

  Quorums(
      NodeSettings settings,
      PeerTable peers,
      Replication replication,
      LocalOperations operations,
      Outbox outbox,
      RandomGenerator random) {
    this.settings = settings;
    this.peers = peers;
    this.replication = replication;
    this.operations = operations;
    this.outbox = outbox;
    this.random = random;
  }

  ReplicaSet replicas() {
    return replicas;
  }

  int pendingCount() {
    return coordinator == null ? 0 : coordinator.pendingCount();
  }

  long nextWakeNanos() {
    long requestNanos = coordinator == null ? Long.MAX_VALUE : coordinator.nextWakeNanos();
    return Math.min(syncNanos, time.whenAt(Math.min(responder.nextWakeNanos(), requestNanos)));
  }

  void setTimeStopped(boolean isStopped, long nowNanos) {
    time.setStopped(isStopped, nowNanos);
  }

  @Nullable Detail refusal(ConsistencyLevel level, boolean isWrite) {
    if (level.isLocal()) {
      return null;
    } else if (isWrite && level.isLinearizable()) {
      return Detail.of("quorum.read_only");
    } else if (!isSupported()) {
      return Detail.of("quorum.unsupported");
    } else if (!replicas.contains(settings.address())) {
      return Detail.of("quorum.no_replicas");
    } else if (level.required(replicas.size()) > replicas.size()) {
      return Detail.of("quorum.impossible", level.count(), replicas.size());
    } else if (pendingCount() >= Coordinator.MAX_PENDING) {
      return Detail.of("quorum.busy", Coordinator.MAX_PENDING);
    }
    return null;
  }

  void start(QuorumRequest request, long nowNanos) {
    start(request, operations::ownEntries, nowNanos);
  }

  private void start(QuorumRequest request, Supplier<PnCounter> ownEntries, long nowNanos) {
    boolean isWrite = request.isWrite();
    var refusal = refusal(request.level(), isWrite);
    if (refusal != null) {
      int required = request.level().required(replicas.size());
      report(new QuorumStatus(request.id(), isWrite, Phase.REFUSED, 0, required, 1, null, refusal));
    } else if (request.level().isLocal()) {
      var state = isWrite ? null : replication.state().asCounter();
      report(new QuorumStatus(request.id(), isWrite, Phase.CONFIRMED, 1, 1, 1, state, Detail.NONE));
    } else if (isWrite) {
      coordinator(nowNanos).startWrite(request, ownEntries.get(), time.at(nowNanos));
    } else {
      coordinator(nowNanos).startRead(request, time.at(nowNanos));
    }
    hasNewInput = true;
  }

  /// Runs the protocol through an earlier node's history, without sending anything, and then
  /// reports the requests that are still open.
  void inherit(List<PastInput> history, long nowNanos) {
    var past = new Recall();
    var present = replicas;
    var requests = coordinator(nowNanos);
    recall = past;
    for (var input : history) {
      switch (input) {
        case PastInput.ReplicasChanged(var next) ->
            onReplicasChanged(new Event.ReplicasChanged(next, isPeersOnly));
        case PastInput.Started(var request, var state) -> {
          past.state = state;
          start(request, () -> state.only(List.of(replication.actor())), nowNanos);
        }
        case PastInput.Sent(var to, var message) -> requests.onSentEarlier(to, message);
        case PastInput.Received(var from, var message, var state) -> {
          past.state = state;
          if (replicas.contains(from)) {
            dispatch(from, message, nowNanos);
          }
        }
        case PastInput.Ended(long id) -> {
          cancel(id);
          past.statuses.remove(id);
        }
      }
      finishStep(nowNanos);
    }
    onReplicasChanged(new Event.ReplicasChanged(present, isPeersOnly));
    recall = null;
    past.statuses.values().forEach(this::report);
  }

  void cancel(long id) {
    if (coordinator != null) {
      coordinator.cancel(id);
      hasNewInput = true;
    }
  }

  private Coordinator coordinator(long nowNanos) {
    if (coordinator == null) {
      // The time makes the offset differ even if a restarted node gets the same random seed.
      long idOffset = random.nextLong() + nowNanos * 0x9e3779b97f4a7c15L;
      coordinator = new Coordinator(this, replicas, settings.syncIntervalNanos(), idOffset);
    }
    return coordinator;
  }

  void onReplicasChanged(Event.ReplicasChanged change) {
    if (coordinator != null && !change.replicas().equals(replicas)) {
      coordinator.abortAll();
    }
    isPeersOnly = change.isPeersOnly();
    setReplicas(change.replicas());
  }

  void onAliasFound(PeerAddress alias, PeerAddress name) {
    setReplicas(replicas.withName(alias, name));
  }

  void onMessageFrom(PeerAddress sender) {
    if (!replicas.destination(sender).equals(sender)) {
      setReplicas(replicas.heardFrom(sender));
    }
  }

  private void setReplicas(ReplicaSet next) {
    replicas = next;
    if (coordinator != null) {
      coordinator.setReplicas(next);
      hasNewInput = true;
    }
  }

  void onLinkOpened(PeerAddress address) {
    if (coordinator != null) {
      coordinator.onLinkOpened(address);
      hasNewInput = true;
    }
  }

  void onConnectionLost(PeerAddress address, long nowNanos) {
    if (coordinator != null) {
      coordinator.onConnectionLost(address, time.at(nowNanos));
    }
  }

  void onDiskFailure() {
    responder.onDiskFailure();
  }

  /// Handles a message from another node. Only replicas are answered, because a sender address can
  /// be spoofed and the answer to a read is large.
  ///
  /// @param peer the sender's entry in the peer table, or null if this node does not gossip with it
  ReceiveResult receive(
      PeerAddress from, @Nullable Peer peer, Message.Quorum message, long nowNanos) {
    var notice = peer == null ? null : ListMismatch.notice(from, message, replicas);
    if (notice != null) {
      outbox.send(from, notice);
    }
    if (!replicas.contains(from) || isSelf(from)) {
      return ReceiveResult.ignored(Detail.of("quorum.not_replica"));
    }
    var sender = peer != null ? peer : new Peer(from, Provenance.CONFIGURED);
    var result = replication.receive(sender, message, nowNanos);
    if (isSupported()) {
      dispatch(from, message, nowNanos);
    }
    var mismatch = ListMismatch.describe(from, message, settings.address(), replicas);
    if (mismatch.isEmpty()) {
      return result;
    }
    if (coordinator != null) {
      coordinator.onMismatch(from, mismatch, time.at(nowNanos));
    }
    return result.reason().isEmpty() ? new ReceiveResult(result.reception(), mismatch) : result;
  }

  private void dispatch(PeerAddress from, Message.Quorum message, long nowNanos) {
    responder.receive(from, message, time.at(nowNanos));
    if (coordinator != null) {
      coordinator.receive(from, message);
      hasNewInput = true;
    }
  }

  /// Sends what has become due in this step, and starts a log write if an answer needs one.
  void finishStep(long nowNanos) {
    responder.answer(time.at(nowNanos));
    if (coordinator != null
        && (hasNewInput || !toSelf.isEmpty() || time.at(nowNanos) >= coordinator.nextWakeNanos())) {
      do {
        while (!toSelf.isEmpty()) {
          dispatch(settings.address(), toSelf.remove(), nowNanos);
          responder.answer(time.at(nowNanos));
        }
        coordinator.sendDue(time.at(nowNanos));
      } while (!toSelf.isEmpty() || coordinator.reportProgress(time.at(nowNanos)));
      hasNewInput = false;
    }
    syncIfNeeded(nowNanos);
  }

  /// A read lets the next local operation go first, because that log write serves the read too.
  private void syncIfNeeded(long nowNanos) {
    syncNanos = Long.MAX_VALUE;
    if (operations.isPersisting()) {
      return;
    }
    if (responder.isWaitingForDisk(true)) {
      operations.sync();
    } else if (responder.isWaitingForDisk(false)) {
      if (time.isStopped() || nowNanos >= operations.nextOperationNanos()) {
        operations.sync();
      } else {
        syncNanos = operations.nextOperationNanos();
      }
    }
  }

  private boolean isSupported() {
    return settings.rule().supportsQuorums() && !settings.bug().affectsReplication();
  }

  private boolean isSelf(PeerAddress address) {
    return Loopback.isSameEndpoint(settings.address(), address);
  }

  @Override
  public PnCounter state() {
    return recall != null ? recall.state : replication.state().history();
  }

  @Override
  public PnCounter durableState() {
    return recall != null ? recall.state : operations.durableState();
  }

  @Override
  public void send(PeerAddress to, Message.Quorum message) {
    if (!isSelf(to)) {
      var destination = replicas.destination(to);
      if (recall == null && (!isPeersOnly || peers.find(destination) != null)) {
        outbox.send(destination, message);
      }
    } else if (!(message instanceof Message.ReadRepair(var entries)) || entries.isEmpty()) {
      // This node has merged every reply, so it needs only the empty repair that ends a hold.
      toSelf.add(message);
    }
  }

  @Override
  public void report(QuorumStatus status) {
    if (recall != null) {
      recall.statuses.put(status.id(), status);
    } else {
      outbox.publish(new NodeObservation.QuorumChanged(status));
    }
  }
}
