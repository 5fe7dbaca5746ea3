package hearsay.engine.node;

/// A leaky bucket that detects bursts of new replica IDs: more than [NodeSettings#MAX_FLOODS] at
/// once, or a sustained rate above four per second (Turner: New Directions in Communications,
/// 1986). The bucket's level is measured as the time needed to drain it.
final class NewActorBurstDetector {
  static final long ACTOR_NANOS = 250_000_000L;

  /// The maximum time for which a burst is still reported after the last new replica ID was seen.
  /// This period gives messages in flight time to arrive.
  static final long COOLDOWN_NANOS = 5_000_000_000L;

  private static final long THRESHOLD_NANOS = NodeSettings.MAX_FLOODS * ACTOR_NANOS;

  private long levelNanos;
  private long filledAtNanos;

  void add(long nowNanos) {
    levelNanos = Math.min(level(nowNanos) + ACTOR_NANOS, THRESHOLD_NANOS + COOLDOWN_NANOS);
    filledAtNanos = nowNanos;
  }

  boolean isActive(long nowNanos) {
    return level(nowNanos) > THRESHOLD_NANOS;
  }

  private long level(long nowNanos) {
    return levelNanos == 0 ? 0 : Math.max(0, levelNanos - (nowNanos - filledAtNanos));
  }
}
