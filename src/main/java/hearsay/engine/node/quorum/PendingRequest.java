package hearsay.engine.node.quorum;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.node.peer.Loopback;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.PeerAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A write or read that is waiting for its quorum.
///
/// A linearizable read ends when a majority has reported the same state since the read began. Any
/// two majorities share a replica, whose durable state only grows, so any two results are ordered.
final class PendingRequest {
  /// A linearizable read remembers this many distinct states per replica.
  private static final int STATES_PER_REPLICA = 2;

  final QuorumRequest request;
  final long deadlineNanos;
  final long firstSequence;

  /// The sequence number of the current round.
  long sequence;

  int round = 1;

  /// For a read, the result so far.
  PnCounter result;

  @Nullable QuorumStatus lastStatus;

  private final SequencedMap<StateHash, Set<PeerAddress>> reporters = new LinkedHashMap<>();
  private int agreeing;

  PendingRequest(QuorumRequest request, long sequence, PnCounter result, long nowNanos) {
    this.request = request;
    this.deadlineNanos = nowNanos + Math.min(request.timeoutNanos(), Long.MAX_VALUE / 4);
    this.firstSequence = sequence;
    this.sequence = sequence;
    this.result = result;
  }

  /// Adds a state that a replica reported after this read began.
  void onReport(PeerAddress replica, PnCounter state, int replicas) {
    if (!request.level().isLinearizable()) {
      result = result.merge(state);
      return;
    }
    var same = reporters.computeIfAbsent(state.hash(), _ -> new HashSet<>());
    same.add(Loopback.normalized(replica));
    if (same.size() > agreeing) {
      agreeing = same.size();
      result = state;
    }
    if (reporters.size() > STATES_PER_REPLICA * replicas) {
      reporters.pollFirstEntry();
    }
  }

  int answersInRound(Collection<ReplicaProgress> replicas) {
    int answers = 0;
    for (var replica : replicas) {
      answers += replica.stream(request.isWrite()).answered() >= sequence ? 1 : 0;
    }
    return answers;
  }

  /// Returns how many replicas count towards the quorum.
  int answers(Collection<ReplicaProgress> replicas) {
    return request.level().isLinearizable() ? agreeing : answersInRound(replicas);
  }

  QuorumStatus status(Phase phase, int answers, int required, Detail reason) {
    var state = phase == Phase.CONFIRMED && !request.isWrite() ? result : null;
    return new QuorumStatus(
        request.id(), request.isWrite(), phase, answers, required, round, state, reason);
  }
}
