package hearsay.ui.model.narration;

import hearsay.cluster.clock.Pace;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.recent.RecentEvents;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Anomalies;
import java.util.List;
import java.util.Optional;

/// The request that is shown at a node.
///
/// @param isFaded whether a step has followed the result, which is then shown as an earlier one
/// @param isNewThenOld whether a read returned an older value than an earlier read
/// @param timerStartNanos the cluster time from which a waiting request's timeout counts; empty if
///   the request cannot time out
/// @param answeredBy the other replicas whose answers a read has counted
public record Badge(
    ClientRequest request,
    boolean isFaded,
    boolean isNewThenOld,
    Optional<Long> timerStartNanos,
    List<String> answeredBy) {

  static Badge of(
      ClientRequest request, boolean isFaded, ClusterSnapshot now, RecentEvents recent) {
    return new Badge(
        request,
        isFaded,
        Anomalies.isNewThenOld(request, recent.reads()),
        recent.timerStartNanos(request.node()).filter(_ -> request.isWaiting() && !now.isManual()),
        recent.replies().of(request));
  }

  /// Returns this badge without a verdict on the value that was read.
  public Badge asSeenByClient() {
    return new Badge(request.asSeenByClient(), isFaded, false, timerStartNanos, answeredBy);
  }

  /// Returns the fraction of its timeout that the request has left, or 0 if it cannot time out.
  public double timeLeft(ClusterSnapshot now, long clusterNanos) {
    var level = request.isRead() ? now.consistency().read() : now.consistency().write();
    double timeout =
        new Pace(Math.clamp(now.hopNanos(), 0, Pace.MAX_HOP_NANOS)).requestTimeoutNanos(level);
    return timerStartNanos
        .map(it -> Math.clamp(1 - (clusterNanos - it) / timeout, 0, 1))
        .orElse(0.0);
  }
}
