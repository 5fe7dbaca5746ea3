package hearsay.engine.node.quorum;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import org.jspecify.annotations.Nullable;

/// What a [Coordinator] has sent to one replica and heard from it.
final class ReplicaProgress {
  /// A node without quorum support closes the connection on every request, which also drops the
  /// gossip behind that request. From the second such close in a row, requests pause for this many
  /// more sync intervals each time. A replica that has sent a quorum message is never paused.
  private static final int PAUSE_STEP_INTERVALS = 5;

  private static final int MAX_PAUSE_INTERVALS = 25;

  final PeerAddress address;
  final RequestStream writes = new RequestStream();
  final RequestStream reads = new RequestStream();
  final RequestStream rounds = new RequestStream();

  /// The replica's latest complaint about the lists of replicas, and when it arrived.
  Detail mismatch = Detail.NONE;

  long mismatchNanos = Long.MIN_VALUE;

  /// The state that the replica reported last.
  PnCounter reported = PnCounter.empty();

  /// `reported` plus the read repairs sent since, which may have been lost.
  PnCounter repaired = PnCounter.empty();

  private PnCounter pages = PnCounter.empty();
  private StateHash pagesHash = StateHash.ZERO;
  private boolean supportsQuorums;
  private int nextPauseIntervals;
  private long pausedUntilNanos = Long.MIN_VALUE;

  ReplicaProgress(PeerAddress address) {
    this.address = address;
  }

  RequestStream stream(RequestStream.Kind kind) {
    return switch (kind) {
      case WRITE -> writes;
      case READ -> reads;
      case LINEARIZABLE -> rounds;
    };
  }

  long dueNanos(RequestStream.Kind kind, long sequence, long retryNanos) {
    return Math.max(pausedUntilNanos, stream(kind).dueNanos(sequence, retryNanos));
  }

  /// Adds one page of a reply. Returns the whole state, or null while pages are missing.
  @Nullable PnCounter assemble(Message.ReadReply page, PnCounter localState) {
    if (!localState.covers(page.entries())) {
      return null; // the node rejected some entries, for example at its limit of replica IDs
    }
    pages = page.hash().equals(pagesHash) ? pages.merge(page.entries()) : page.entries();
    pagesHash = page.hash();
    return pages.hash().equals(pagesHash) ? pages : null;
  }

  void onQuorumMessage() {
    supportsQuorums = true;
    pausedUntilNanos = Long.MIN_VALUE;
  }

  void onConnectionLost(long syncIntervalNanos, long nowNanos) {
    boolean isUnanswered = writes.isUnanswered() || reads.isUnanswered() || rounds.isUnanswered();
    if (!supportsQuorums && isUnanswered && nowNanos >= pausedUntilNanos) {
      pausedUntilNanos = nowNanos + nextPauseIntervals * syncIntervalNanos;
      nextPauseIntervals = Math.min(nextPauseIntervals + PAUSE_STEP_INTERVALS, MAX_PAUSE_INTERVALS);
    }
  }
}
