package hearsay.engine.node;

import java.util.random.RandomGenerator;

/// The schedule of anti-entropy rounds. In each round, [NodeCore] sends a digest to the peers
/// chosen by [AntiEntropyTargets], and [PnReplication] repairs any difference.
///
/// Rounds are one sync interval apart, with jitter to desynchronize nodes. The interval backs off
/// exponentially while replicas agree, and is reset when they may have diverged.
final class AntiEntropyRound {
  /// The maximum time between rounds, in sync intervals. A higher value reduces idle traffic but
  /// delays failure detection.
  static final int MAX_BACKOFF = 10;

  /// The number of rounds between probes of a peer that is considered gone.
  static final int PROBE_EVERY_ROUNDS = 5;

  /// The number of rounds between contacts with a peer outside the `PeerView`. Each contact opens
  /// two connections. Such contacts are needed only if a partition has split the nodes into groups
  /// whose views do not include each other's nodes.
  static final int OUTSIDE_VIEW_EVERY_ROUNDS = 10;

  /// Maximum random deviation of the interval between rounds, as a fraction of that interval.
  private static final double JITTER = 0.1;

  /// The sync interval is divided by this value to get the maximum delay before the first round
  /// with new peers.
  private static final int START_DIVISOR = 4;

  private final long syncIntervalNanos;
  private final RandomGenerator random;
  private final Outbox outbox;
  private int backoff = 1;
  private boolean mayHaveDiverged = true;
  private long rounds;
  private long nextNanos;

  AntiEntropyRound(long syncIntervalNanos, RandomGenerator random, Outbox outbox, long nowNanos) {
    this.syncIntervalNanos = syncIntervalNanos;
    this.random = random;
    this.outbox = outbox;
    this.nextNanos = nowNanos + jittered(syncIntervalNanos);
  }

  long nextNanos() {
    return nextNanos;
  }

  /// Cancels all rounds, for a rule without anti-entropy.
  void turnOff() {
    nextNanos = Long.MAX_VALUE;
  }

  boolean isOff() {
    return nextNanos == Long.MAX_VALUE;
  }

  boolean isAtMaxBackoff() {
    return backoff == MAX_BACKOFF;
  }

  boolean isProbing() {
    return rounds % PROBE_EVERY_ROUNDS == 0;
  }

  boolean isContactingOutsideView() {
    return rounds % OUTSIDE_VIEW_EVERY_ROUNDS == 0;
  }

  void begin(long nowNanos) {
    rounds++;
    backoff = mayHaveDiverged ? 1 : Math.min(2 * backoff, MAX_BACKOFF);
    mayHaveDiverged = false;
    nextNanos = nowNanos + jittered(backoff * syncIntervalNanos);
  }

  void resetBackoff(long nowNanos) {
    mayHaveDiverged = true;
    if (backoff == 1) {
      return;
    }
    backoff = 1;
    bringForward(nowNanos + jittered(syncIntervalNanos));
  }

  /// Schedules an early round for new peers. The delay is random, to spread out the nodes' rounds.
  void scheduleSoon(long nowNanos) {
    mayHaveDiverged = true;
    backoff = 1;
    bringForward(nowNanos + random.nextLong(syncIntervalNanos / START_DIVISOR));
  }

  private void bringForward(long atNanos) {
    if (atNanos >= nextNanos || isOff()) {
      return;
    }
    nextNanos = atNanos;
    outbox.publish(new NodeObservation.RoundRescheduled(atNanos));
  }

  private long jittered(long nanos) {
    return (long) (nanos * (1 - JITTER + 2 * JITTER * random.nextDouble()));
  }
}
