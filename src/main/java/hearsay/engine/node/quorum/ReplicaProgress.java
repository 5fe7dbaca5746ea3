package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import org.jspecify.annotations.Nullable;

/// What a [Coordinator] has sent to one replica and heard from it.
final class ReplicaProgress {
  /// A node without quorum support closes the connection on every request, which also drops the
  /// gossip behind that request. From the second such close in a row, requests pause for this many
  /// more sync intervals each time.
  private static final int PAUSE_STEP_INTERVALS = 5;

  private static final int MAX_PAUSE_INTERVALS = 25;

  final PeerAddress address;
  final RequestStream writes = new RequestStream();
  final RequestStream reads = new RequestStream();

  /// The state that the replica reported last.
  PnCounter reported = PnCounter.empty();

  /// `reported` plus the read repairs sent since, which may have been lost.
  PnCounter repaired = PnCounter.empty();

  private PnCounter pages = PnCounter.empty();
  private StateHash pagesHash = StateHash.ZERO;
  private int nextPauseIntervals;
  private long pausedUntilNanos = Long.MIN_VALUE;

  ReplicaProgress(PeerAddress address) {
    this.address = address;
  }

  RequestStream stream(boolean isWrite) {
    return isWrite ? writes : reads;
  }

  long dueNanos(boolean isWrite, long sequence, long retryNanos) {
    return Math.max(pausedUntilNanos, stream(isWrite).dueNanos(sequence, retryNanos));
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
    nextPauseIntervals = 0;
    pausedUntilNanos = Long.MIN_VALUE;
  }

  void onConnectionLost(long syncIntervalNanos, long nowNanos) {
    if ((writes.isUnanswered() || reads.isUnanswered()) && nowNanos >= pausedUntilNanos) {
      pausedUntilNanos = nowNanos + nextPauseIntervals * syncIntervalNanos;
      nextPauseIntervals = Math.min(nextPauseIntervals + PAUSE_STEP_INTERVALS, MAX_PAUSE_INTERVALS);
    }
  }
}
