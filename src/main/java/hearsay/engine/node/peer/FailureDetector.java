package hearsay.engine.node.peer;

import java.util.List;

/// A timeout-based failure detector that uses anti-entropy messages as its probes.
///
/// A peer becomes `SUSPECT` when a connection attempt fails or a probe times out, and `GONE` after
/// [#FAILURES_UNTIL_GONE] consecutive failures. Any message from a peer makes the peer `ACTIVE`
/// again. Silence counts as a failure only after a probe, because idle nodes send few messages.
public record FailureDetector(PeerTable peers, long syncIntervalNanos) {
  static final int FAILURES_UNTIL_GONE = 3;

  /// The probe timeout, in sync intervals. It is long enough for a round trip on a slow link.
  private static final int TIMEOUT_INTERVALS = 2;

  /// Starts the peer's timeout, unless an earlier probe is still unanswered.
  public void probeSent(Peer peer, long nowNanos) {
    if (peer.probedNanos == Peer.NEVER) {
      peer.probedNanos = nowNanos;
    }
  }

  /// Returns the peers whose oldest unanswered probe has timed out.
  public List<Peer> overdue(long nowNanos) {
    long timeoutNanos = TIMEOUT_INTERVALS * syncIntervalNanos;
    return peers.select(
        peer -> peer.probedNanos != Peer.NEVER && nowNanos - peer.probedNanos >= timeoutNanos);
  }

  /// Records a failed connection attempt or a timeout, and returns whether the `PeerState` changed.
  /// Failures within one sync interval count once, because one broken connection can lose many
  /// messages. An unreachable peer is declared gone at once if it is self-announced, or if it was
  /// discovered but never heard from. Such a peer's address may belong to an unrelated program.
  public boolean recordFailure(Peer peer, long nowNanos) {
    peer.probedNanos = Peer.NEVER;
    boolean isLast = (!peer.isKnown() || peer.isOnlyListed()) && !peer.isReachable;
    if (!isLast && peer.failures > 0 && nowNanos - peer.lastFailureNanos < syncIntervalNanos) {
      return false;
    }
    peer.lastFailureNanos = nowNanos;
    peer.failures = isLast ? FAILURES_UNTIL_GONE : Math.min(peer.failures + 1, FAILURES_UNTIL_GONE);
    var before = peer.state;
    peer.state = peer.failures < FAILURES_UNTIL_GONE ? PeerState.SUSPECT : PeerState.GONE;
    if (peer.state == before) {
      return false;
    }
    peer.goneNanos = nowNanos;
    return true;
  }

  /// Marks the peer active and reachable, and returns whether it was inactive before.
  public boolean revive(Peer peer) {
    boolean isRevived = !peer.isActive();
    peer.state = PeerState.ACTIVE;
    peer.isReachable = true;
    peer.failures = 0;
    peer.probedNanos = Peer.NEVER;
    return isRevived;
  }
}
