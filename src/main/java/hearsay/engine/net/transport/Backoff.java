package hearsay.engine.net.transport;

import static hearsay.base.contract.Contract.require;

import java.util.random.RandomGenerator;

/// Exponential backoff for failed connection attempts. Random jitter keeps nodes from all retrying
/// at the same time.
final class Backoff {
  static final long FIRST_MILLIS = 50;

  /// The maximum backoff, which limits the wait before reconnecting to a peer that has recovered.
  static final long MAX_MILLIS = 2_000;

  private Backoff() {}

  static long nanos(int failures, RandomGenerator random) {
    require(failures >= 1, "the failure count must be positive");
    var doublings = Math.min(failures - 1, 10);
    var fullMillis = Math.min(MAX_MILLIS, FIRST_MILLIS << doublings);
    var millis = fullMillis * (0.5 + random.nextDouble() / 2);
    return (long) (millis * 1e6);
  }
}
