package hearsay.engine.node.quorum;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.node.quorum.RequestId.Role;
import hearsay.engine.node.quorum.RequestStream.Kind;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The requesting side of the quorum protocol (DeCandia et al., Dynamo, 2007, section 4.5). It asks
/// every replica, including its own node, and ends each request on a quorum or a timeout.
///
/// Requests get increasing sequence numbers. A message carries the newest number and stands for all
/// earlier requests of its kind, so one answer can complete many requests. The caller must call
/// [#sendDue] and then [#reportProgress] after every input.
public final class Coordinator {
  /// The maximum number of waiting requests. Further requests are refused.
  public static final int MAX_PENDING = 1_024;

  private static final int TRIES_PER_TIMEOUT = 5;
  private static final int MAX_RETRY_INTERVALS = 10;
  private static final long MIN_RETRY_NANOS = 1_000_000L;

  private final LocalReplica local;
  private final long syncIntervalNanos;
  private final Map<PeerAddress, ReplicaProgress> progress = new LinkedHashMap<>();
  private final List<PendingRequest> pending = new ArrayList<>();
  private ReplicaSet replicas = ReplicaSet.NONE;
  private long idOffset;
  private long lastSequence;
  private long nextWakeNanos = Long.MAX_VALUE;

  /// Answers to lower sequence numbers are ignored, because [#idOffset] has changed since.
  private long firstValidSequence;

  /// The ID of each kind's latest message that was passed to [#onSentEarlier].
  private final Map<Kind, Long> earlierIds = new EnumMap<>(Kind.class);

  /// This node's own entries as of the newest write.
  private PnCounter written = PnCounter.empty();

  private @Nullable PendingRequest lastConfirmedRead;

  /// The one agreement in progress. Linearizable reads that began after it wait for the next one.
  private @Nullable Agreement agreement;

  /// Creates a coordinator with no pending requests.
  ///
  /// @param idOffset a random number that is added to sequence numbers on the wire, so that answers
  ///   to an earlier coordinator at this address match no request
  public Coordinator(
      LocalReplica local, ReplicaSet replicas, long syncIntervalNanos, long idOffset) {
    this.local = local;
    this.syncIntervalNanos = syncIntervalNanos;
    this.idOffset = idOffset;
    setReplicas(replicas);
  }

  /// Replaces the replica set. If the listed addresses change, call [#abortAll] first.
  public void setReplicas(ReplicaSet next) {
    replicas = next;
    progress.keySet().removeIf(address -> !address.equals(next.find(address)));
    for (var address : next.addresses()) {
      progress.computeIfAbsent(address, ReplicaProgress::new);
    }
  }

  public int pendingCount() {
    return pending.size();
  }

  /// Returns the time of the next retry or timeout, or [Long#MAX_VALUE] if there is none.
  public long nextWakeNanos() {
    return nextWakeNanos;
  }

  public void startWrite(QuorumRequest request, PnCounter ownEntries, long nowNanos) {
    boolean isSameBatch =
        !pending.isEmpty() && pending.getLast().request.isWrite() && isLastWrite(ownEntries);
    written = written.merge(ownEntries);
    long sequence = isSameBatch ? lastSequence : ++lastSequence;
    pending.add(new PendingRequest(request, sequence, PnCounter.empty(), nowNanos));
  }

  private boolean isLastWrite(PnCounter ownEntries) {
    return pending.getLast().sequence == lastSequence && written.covers(ownEntries);
  }

  public void startRead(QuorumRequest request, long nowNanos) {
    pending.add(new PendingRequest(request, ++lastSequence, local.state(), nowNanos));
  }

  /// Handles a quorum message whose entries the node has already merged.
  public void receive(PeerAddress from, Message.Quorum message) {
    var replica = progressOf(from);
    if (replica == null) {
      return;
    }
    replica.onQuorumMessage();
    if (message instanceof Message.WriteAck ack) {
      var id = decodeValid(ack.id());
      if (id != null && id.role() == Role.PLAIN && replica.writes.expects(id.sequence(idOffset))) {
        replica.writes.onAnswer(id.sequence(idOffset));
      }
    } else if (message instanceof Message.ReadReply reply) {
      var id = decodeValid(reply.id());
      if (id != null && id.role() == Role.PLAIN) {
        onReadReply(replica, id.sequence(idOffset), reply);
      } else if (id != null) {
        onRoundReply(replica, id, reply);
      }
    }
  }

  private @Nullable RequestId decodeValid(long wireId) {
    var id = RequestId.decode(wireId);
    return id != null && id.sequence(idOffset) >= firstValidSequence ? id : null;
  }

  /// Takes a message of the coordinator whose history this one is repeating as its own, so that the
  /// answer counts. A new ID belongs to the latest request of its kind. It shifts the numbering at
  /// first, and again if timing made the earlier coordinator batch or retry differently.
  public void onSentEarlier(PeerAddress to, Message.Quorum message) {
    if (message instanceof Message.Write write) {
      onSentEarlier(to, Kind.WRITE, write.id());
    } else if (message instanceof Message.Read read) {
      var id = RequestId.decode(read.id());
      boolean isPlain = id == null || id.role() == Role.PLAIN;
      onSentEarlier(to, isPlain ? Kind.READ : Kind.LINEARIZABLE, read.id());
    }
  }

  private void onSentEarlier(PeerAddress to, Kind kind, long wireId) {
    var id = RequestId.decode(wireId);
    var replica = progressOf(to);
    long latest =
        progress.values().stream().mapToLong(it -> it.stream(kind).sent()).max().orElse(0);
    if (id == null || replica == null || latest == 0) {
      return;
    }
    boolean isNew = !Objects.equals(earlierIds.put(kind, wireId), wireId);
    if (isNew && id.sequence(idOffset) != latest) {
      idOffset = id.number() - latest;
      firstValidSequence = latest;
    }
    if (id.sequence(idOffset) == latest) {
      replica.stream(kind).expect(latest);
    }
  }

  private void onReadReply(ReplicaProgress replica, long sequence, Message.ReadReply reply) {
    var state = replica.reads.expects(sequence) ? replica.assemble(reply, local.state()) : null;
    if (state == null) {
      return;
    }
    replica.reads.onAnswer(sequence);
    replica.repaired = state;
    for (var each : pending) {
      if (each.kind() == Kind.READ && each.sequence <= sequence) {
        each.result = each.result.merge(state);
      }
    }
    repair(replica);
  }

  private void onRoundReply(ReplicaProgress replica, RequestId id, Message.ReadReply reply) {
    long sequence = id.sequence(idOffset);
    var state = replica.assemble(reply, local.state());
    if (state == null) {
      return;
    }
    if (replica.rounds.expects(sequence)) {
      replica.rounds.onAnswer(sequence);
      replica.reported = state;
    }
    if (agreement != null
        && agreement.firstSequence <= sequence
        && sequence <= agreement.sequence) {
      agreement.onReport(replica.address, state, id.role() != Role.PREVIEW, replicas.size());
    }
  }

  /// Remembers a replica's different list, to explain the requests that fail.
  public void onMismatch(PeerAddress from, Detail mismatch, long nowNanos) {
    var replica = progressOf(from);
    if (replica != null) {
      replica.mismatch = mismatch;
      replica.mismatchNanos = nowNanos;
    }
  }

  public void onLinkOpened(PeerAddress address) {
    var replica = progressOf(address);
    if (replica != null) {
      replica.writes.onLinkOpened();
      replica.reads.onLinkOpened();
      replica.rounds.onLinkOpened();
    }
  }

  public void onConnectionLost(PeerAddress address, long nowNanos) {
    var replica = progressOf(address);
    if (replica != null) {
      replica.onConnectionLost(syncIntervalNanos, nowNanos);
    }
  }

  private @Nullable ReplicaProgress progressOf(PeerAddress address) {
    var listed = replicas.find(address);
    return listed == null ? null : progress.get(listed);
  }

  /// Ends all pending requests because the replica set is about to change.
  public void abortAll() {
    var reason = Detail.of("quorum.replicas_changed");
    pending.forEach(each -> local.report(status(each, Phase.ABORTED, reason)));
    pending.clear();
    endAgreement();
  }

  /// Ends a request whose client has gone. Does nothing if the request has already ended.
  public void cancel(long id) {
    for (var each : List.copyOf(pending)) {
      if (each.request.id() == id) {
        local.report(status(each, Phase.ABORTED, Detail.NONE));
        pending.remove(each);
      }
    }
  }

  /// Sends the messages that are due, starting new rounds where replicas disagreed.
  public void sendDue(long nowNanos) {
    nextWakeNanos = Long.MAX_VALUE;
    for (var kind : Kind.values()) {
      sendDue(kind, nowNanos);
    }
  }

  private void sendDue(Kind kind, long nowNanos) {
    long sequence = 0;
    long retryNanos = MAX_RETRY_INTERVALS * syncIntervalNanos;
    for (var each : pending) {
      if (each.kind() == kind && nowNanos < each.deadlineNanos) {
        sequence = Math.max(sequence, each.sequence);
        retryNanos =
            Math.clamp(
                each.request.timeoutNanos() / TRIES_PER_TIMEOUT, MIN_RETRY_NANOS, retryNanos);
        nextWakeNanos = Math.min(nextWakeNanos, each.deadlineNanos);
      }
    }
    if (kind == Kind.LINEARIZABLE && sequence > 0) {
      sequence = advanceAgreement(retryNanos, nowNanos);
    }
    for (var replica : progress.values()) {
      if (replica.dueNanos(kind, sequence, retryNanos) <= nowNanos) {
        local.send(replica.address, request(kind, sequence, replica));
        replica.stream(kind).onSent(sequence, nowNanos);
      }
      nextWakeNanos = Math.min(nextWakeNanos, replica.dueNanos(kind, sequence, retryNanos));
    }
  }

  /// Starts an agreement or its next round if one is due. Returns the sequence number to send, or 0
  /// if a majority agrees and only the disks are awaited.
  private long advanceAgreement(long retryNanos, long nowNanos) {
    if (agreement == null) {
      agreement = new Agreement(++lastSequence, nowNanos);
    }
    int majority = ConsistencyLevel.MAJORITY.required(replicas.size());
    if (agreement.matchingReports >= majority) {
      release(agreement);
      long retryAtNanos = agreement.roundStartNanos + retryNanos;
      if (agreement.durableReports >= majority || nowNanos < retryAtNanos) {
        nextWakeNanos = Math.min(nextWakeNanos, retryAtNanos);
        return 0;
      }
      agreement.startRound(++lastSequence, nowNanos); // a durable report may have been lost
    } else if (answers(Kind.LINEARIZABLE, agreement.sequence) >= majority) {
      agreement.startRound(++lastSequence, nowNanos);
    }
    return agreement.sequence;
  }

  private Message.Quorum request(Kind kind, long sequence, ReplicaProgress replica) {
    var id = new RequestId(Role.PLAIN, replicas.size(), idOffset + sequence);
    return switch (kind) {
      case WRITE -> new Message.Write(id.encode(), written);
      case READ -> new Message.Read(id.encode(), PnCounter.empty());
      case LINEARIZABLE ->
          agreement == null || agreement.round == 1
              ? new Message.Read(id.with(Role.OPEN).encode(), PnCounter.empty())
              : new Message.Read(
                  id.with(Role.PROPOSE).encode(), agreement.proposal.deltaSince(replica.reported));
    };
  }

  private void release(Agreement holder) {
    if (holder.isHolding) {
      holder.isHolding = false;
      progress.keySet().forEach(to -> local.send(to, new Message.ReadRepair(PnCounter.empty())));
    }
  }

  private void endAgreement() {
    if (agreement != null) {
      release(agreement);
      agreement = null;
    }
  }

  /// Reports the progress of each request, and ends those that have a quorum or have timed out.
  /// Returns whether an agreement ended, in which case [#sendDue] must be called again.
  public boolean reportProgress(long nowNanos) {
    var previousRead = lastConfirmedRead;
    pending.removeIf(each -> report(each, nowNanos).isFinal());
    if (lastConfirmedRead != previousRead) {
      progress.values().forEach(this::repair);
    }
    if (pending.isEmpty()) {
      nextWakeNanos = Long.MAX_VALUE;
    }
    if (agreement == null || pending.stream().anyMatch(this::isInAgreement)) {
      return false;
    }
    endAgreement();
    return true;
  }

  private boolean isInAgreement(PendingRequest each) {
    return each.kind() == Kind.LINEARIZABLE
        && agreement != null
        && each.sequence < agreement.firstSequence;
  }

  private QuorumStatus report(PendingRequest each, long nowNanos) {
    QuorumStatus status;
    if (answers(each) >= required(each)) {
      status = status(each, Phase.CONFIRMED, Detail.NONE);
      lastConfirmedRead = each.kind() == Kind.READ ? each : lastConfirmedRead;
    } else if (nowNanos >= each.deadlineNanos) {
      status = status(each, Phase.TIMED_OUT, explainTimeout(each));
    } else {
      status = status(each, Phase.WAITING, Detail.NONE);
    }
    if (!status.equals(each.lastStatus)) {
      each.lastStatus = status;
      local.report(status);
    }
    return status;
  }

  private QuorumStatus status(PendingRequest each, Phase phase, Detail reason) {
    var request = each.request;
    var joined = isInAgreement(each) ? agreement : null;
    var result = joined == null ? each.result : joined.result;
    return new QuorumStatus(
        request.id(),
        request.isWrite(),
        phase,
        answers(each),
        required(each),
        joined == null ? 1 : joined.round,
        phase == Phase.CONFIRMED && !request.isWrite() ? result : null,
        reason);
  }

  /// Returns how many replicas count towards the quorum. A read that waits for the next agreement
  /// shows the progress of the current one, but cannot be completed by it.
  private int answers(PendingRequest each) {
    if (each.kind() != Kind.LINEARIZABLE) {
      return answers(each.kind(), each.sequence);
    }
    int reports = agreement == null ? 0 : agreement.durableReports;
    return isInAgreement(each) ? reports : Math.min(reports, required(each) - 1);
  }

  private int answers(Kind kind, long sequence) {
    int answers = 0;
    for (var replica : progress.values()) {
      answers += replica.stream(kind).answered() >= sequence ? 1 : 0;
    }
    return answers;
  }

  /// Names the replicas that have another list, and those that did not answer.
  private Detail explainTimeout(PendingRequest each) {
    var current = each.kind() == Kind.LINEARIZABLE ? agreement : null;
    var key = current != null && current.round > 1 ? "quorum.no_agreement" : "quorum.timed_out";
    long sequence = current == null ? each.sequence : current.firstSequence;
    Detail reason = Detail.of(key, answers(each), required(each));
    var silent = new ArrayList<PeerAddress>();
    for (var replica : progress.values()) {
      if (replica.mismatchNanos >= each.startNanos) {
        reason = Detail.of("quorum.explained", reason, replica.mismatch);
      } else if (replica.stream(each.kind()).answered() < sequence) {
        silent.add(replica.address);
      }
    }
    var names = silent.stream().map(PeerAddress::toString).collect(Collectors.joining(", "));
    return silent.isEmpty()
        ? reason
        : Detail.of("quorum.explained", reason, Detail.of("quorum.silent", names));
  }

  /// Read repair: sends a replica the part of the last result that its answer lacked.
  private void repair(ReplicaProgress replica) {
    var read = lastConfirmedRead;
    if (read != null && replica.reads.answered() >= read.sequence) {
      var missing = read.result.deltaSince(replica.repaired);
      if (!missing.isEmpty()) {
        replica.repaired = replica.repaired.merge(missing);
        local.send(replica.address, new Message.ReadRepair(missing));
      }
    }
  }

  private int required(PendingRequest each) {
    return each.request.level().required(replicas.size());
  }
}
