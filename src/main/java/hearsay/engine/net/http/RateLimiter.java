package hearsay.engine.net.http;

import static hearsay.base.contract.Contract.require;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A rate limiter that counts each client address's requests in fixed time windows. Thread-safe.
public final class RateLimiter {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int maxPerSecond;

  /// Request counts for the current one-second window.
  private final Map<InetAddress, Integer> requests = new HashMap<>();

  private long windowStartNanos;

  public RateLimiter(int maxPerSecond) {
    require(maxPerSecond >= 1, "the rate limit must be positive");
    this.maxPerSecond = maxPerSecond;
  }

  public Route.Handler limit(Route.Handler handler) {
    return request -> {
      if (!tryAcquire(request.remoteAddress(), System.nanoTime())) {
        throw HttpStatusException.of(429, "too many requests from this address; try again later");
      }
      return handler.handle(request);
    };
  }

  synchronized boolean tryAcquire(InetAddress from, long nowNanos) {
    if (requests.isEmpty() || nowNanos - windowStartNanos >= SECOND_NANOS) {
      requests.clear();
      windowStartNanos = nowNanos;
    }
    return requests.merge(from, 1, Integer::sum) <= maxPerSecond;
  }
}
