package hearsay.cluster.clock;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.node.quorum.ConsistencyLevel;

/// The speed of a cluster, derived from its message delay. A long message delay slows the cluster
/// clock, and therefore slows all node timers equally. In real time, the anti-entropy interval is
/// 200 ms or five times the message delay, whichever is longer.
///
/// @param hopNanos the real-time delay added to each message, from 0 to [#MAX_HOP_NANOS]
public record Pace(long hopNanos) {
  public static final long MAX_HOP_NANOS = 5_000_000_000L;

  /// The message delay that a class can follow, which is the window's default.
  public static final long LECTURE_HOP_NANOS = 1_200_000_000L;

  /// The anti-entropy interval in cluster time.
  static final long ROUND_NANOS = 200_000_000L;

  static final int HOPS_PER_ROUND = 5;

  private static final int MAX_PACED_RECORDS = 4;
  private static final int HOPS_PER_TIMEOUT = 12;
  private static final long MIN_REAL_TIMEOUT_NANOS = 2_000_000_000L;

  public Pace {
    require(hopNanos >= 0 && hopNanos <= MAX_HOP_NANOS, "the message delay must be 0 to 5 s");
  }

  /// Returns the number of cluster seconds per real second, greater than 0 and at most 1.
  public double rate() {
    return (double) ROUND_NANOS / Math.max(ROUND_NANOS, HOPS_PER_ROUND * hopNanos);
  }

  /// Returns the timeout of a quorum request in cluster time. In real time, it is 2 s or twelve
  /// times the message delay, whichever is longer.
  public long requestTimeoutNanos() {
    return Math.round(rate() * Math.max(MIN_REAL_TIMEOUT_NANOS, HOPS_PER_TIMEOUT * hopNanos));
  }

  /// Returns the timeout at a level. A linearizable request has two phases, so it may take longer.
  public long requestTimeoutNanos(ConsistencyLevel level) {
    return requestTimeoutNanos() * (level.isLinearizable() ? 2 : 1);
  }

  /// Returns the real time for which a restarted node replays a log of this many records. It is
  /// half a message delay for each record, and at most two delays.
  public long replayNanos(long records) {
    return Math.min(records, MAX_PACED_RECORDS) * hopNanos / 2;
  }

  long hopClusterNanos() {
    return Math.min(hopNanos, ROUND_NANOS / HOPS_PER_ROUND);
  }
}
