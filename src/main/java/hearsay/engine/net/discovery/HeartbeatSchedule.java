package hearsay.engine.net.discovery;

import static hearsay.base.contract.Contract.require;

import java.time.Duration;
import java.util.random.RandomGenerator;

/// The timing of heartbeats and retries. Delays are randomised so that nodes that started together
/// do not send at the same time.
///
/// @param interval the longest delay between requests. After a server restart, every node registers
///   again within two intervals.
record HeartbeatSchedule(Duration interval) {
  /// Heartbeats per TTL, chosen so that a registration survives two lost heartbeats in a row.
  private static final int BEATS_PER_TTL = 3;

  static final Duration MIN_INTERVAL = Duration.ofMillis(30);

  static final Duration MAX_INTERVAL = Duration.ofSeconds(60);

  private static final long FIRST_RETRY_MILLIS = 100;
  private static final long MAX_RETRY_MILLIS = 2_000;

  static HeartbeatSchedule ofTtl(long ttlMillis) {
    var millis =
        Math.clamp(ttlMillis / BEATS_PER_TTL, MIN_INTERVAL.toMillis(), MAX_INTERVAL.toMillis());
    return new HeartbeatSchedule(Duration.ofMillis(millis));
  }

  Duration untilHeartbeat(RandomGenerator random) {
    return scaled(interval.toMillis(), 0.8 + random.nextDouble() * 0.2);
  }

  /// Returns a capped exponential backoff, randomly reduced by up to half.
  Duration untilRetry(int failures, RandomGenerator random) {
    require(failures >= 1, "the failure count must be positive");
    var doubled = FIRST_RETRY_MILLIS << Math.min(failures - 1, 10);
    var longest = Math.min(MAX_RETRY_MILLIS, interval.toMillis());
    return scaled(Math.min(doubled, longest), 0.5 + random.nextDouble() * 0.5);
  }

  private static Duration scaled(long millis, double factor) {
    return Duration.ofNanos((long) (millis * 1e6 * factor));
  }
}
