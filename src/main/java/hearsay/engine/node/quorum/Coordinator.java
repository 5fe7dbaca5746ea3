package hearsay.engine.node.quorum;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
  private final long idOffset;
  private final Map<PeerAddress, ReplicaProgress> progress = new LinkedHashMap<>();
  private final List<PendingRequest> pending = new ArrayList<>();
  private ReplicaSet replicas = ReplicaSet.NONE;
  private long lastSequence;
  private long nextWakeNanos = Long.MAX_VALUE;

  /// This node's own entries as of the newest write.
  private PnCounter written = PnCounter.empty();

  private @Nullable PendingRequest lastConfirmedRead;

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

  /// Replaces the replica set. Pending requests continue, so unless the change only resolves an
  /// alias, call [#abortAll] first.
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
    if (message instanceof Message.WriteAck(var id) && replica.writes.expects(id - idOffset)) {
      replica.writes.onAnswer(id - idOffset);
    } else if (message instanceof Message.ReadReply reply) {
      onReadReply(replica, reply);
    }
  }

  private void onReadReply(ReplicaProgress replica, Message.ReadReply reply) {
    long sequence = reply.id() - idOffset;
    var state = replica.reads.expects(sequence) ? replica.assemble(reply, local.state()) : null;
    if (state == null) {
      return;
    }
    replica.reads.onAnswer(sequence);
    replica.reported = state;
    replica.repaired = state;
    for (var each : pending) {
      if (!each.request.isWrite() && each.firstSequence <= sequence) {
        each.onReport(replica.address, state, replicas.size());
      }
    }
    repair(replica);
  }

  public void onLinkOpened(PeerAddress address) {
    var replica = progressOf(address);
    if (replica != null) {
      replica.writes.onLinkOpened();
      replica.reads.onLinkOpened();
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
    for (var each : pending) {
      local.report(
          each.status(Phase.ABORTED, each.answers(progress.values()), required(each), reason));
    }
    pending.clear();
  }

  /// Sends the messages that are due, starting new rounds where replicas disagreed.
  public void sendDue(long nowNanos) {
    nextWakeNanos = Long.MAX_VALUE;
    for (var each : pending) {
      if (each.request.level().isLinearizable()
          && each.answers(progress.values()) < required(each)
          && each.answersInRound(progress.values()) >= required(each)) {
        each.round++;
        each.sequence = ++lastSequence;
      }
      nextWakeNanos = Math.min(nextWakeNanos, each.deadlineNanos);
    }
    sendDue(true, nowNanos);
    sendDue(false, nowNanos);
  }

  private void sendDue(boolean isWrite, long nowNanos) {
    long sequence = 0;
    long retryNanos = MAX_RETRY_INTERVALS * syncIntervalNanos;
    boolean isWriteBack = false;
    for (var each : pending) {
      if (each.request.isWrite() == isWrite && nowNanos < each.deadlineNanos) {
        sequence = Math.max(sequence, each.sequence);
        retryNanos =
            Math.clamp(
                each.request.timeoutNanos() / TRIES_PER_TIMEOUT, MIN_RETRY_NANOS, retryNanos);
        isWriteBack |= each.round > 1;
      }
    }
    long id = idOffset + sequence;
    for (var replica : progress.values()) {
      if (replica.dueNanos(isWrite, sequence, retryNanos) <= nowNanos) {
        var missing = isWriteBack ? local.state().deltaSince(replica.reported) : PnCounter.empty();
        local.send(
            replica.address,
            isWrite ? new Message.Write(id, written) : new Message.Read(id, missing));
        replica.stream(isWrite).onSent(sequence, nowNanos);
      }
      nextWakeNanos = Math.min(nextWakeNanos, replica.dueNanos(isWrite, sequence, retryNanos));
    }
  }

  /// Reports the progress of each request, and ends those that have a quorum or have timed out.
  public void reportProgress(long nowNanos) {
    var previousRead = lastConfirmedRead;
    pending.removeIf(each -> report(each, nowNanos).isFinal());
    if (lastConfirmedRead != previousRead) {
      progress.values().forEach(this::repair);
    }
    if (pending.isEmpty()) {
      nextWakeNanos = Long.MAX_VALUE;
    }
  }

  private QuorumStatus report(PendingRequest each, long nowNanos) {
    int answers = each.answers(progress.values());
    int required = required(each);
    QuorumStatus status;
    if (answers >= required) {
      status = each.status(Phase.CONFIRMED, answers, required, Detail.NONE);
      lastConfirmedRead = each.request.isWrite() ? lastConfirmedRead : each;
    } else if (nowNanos >= each.deadlineNanos) {
      var key = each.round > 1 ? "quorum.no_agreement" : "quorum.timed_out";
      status = each.status(Phase.TIMED_OUT, answers, required, Detail.of(key, answers, required));
    } else {
      status = each.status(Phase.WAITING, answers, required, Detail.NONE);
    }
    if (!status.equals(each.lastStatus)) {
      each.lastStatus = status;
      local.report(status);
    }
    return status;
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
