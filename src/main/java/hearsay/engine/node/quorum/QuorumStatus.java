package hearsay.engine.node.quorum;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CounterState;
import org.jspecify.annotations.Nullable;

/// The progress or result of a quorum request. A write that ends unconfirmed is not rolled back, so
/// its outcome is unknown.
///
/// @param id the ID that the caller gave the request
/// @param answers the replicas that count towards the quorum so far, including the coordinator
/// @param round starts at 1; only a linearizable read takes further rounds
/// @param state the result of a confirmed read, otherwise null
/// @param reason why the request ended unconfirmed, otherwise empty
public record QuorumStatus(
    long id,
    boolean isWrite,
    Phase phase,
    int answers,
    int required,
    int round,
    @Nullable CounterState state,
    Detail reason) {
  public enum Phase {
    WAITING,
    CONFIRMED,
    TIMED_OUT,
    /// The replica set changed while the request was waiting, or the client has gone.
    ABORTED,
    /// No replica was asked, because the level is impossible or too many requests are waiting.
    REFUSED
  }

  public boolean isFinal() {
    return phase != Phase.WAITING;
  }
}
