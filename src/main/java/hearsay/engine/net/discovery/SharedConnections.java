package hearsay.engine.net.discovery;

import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.net.tls.Identity;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// HTTP client shared by all discovery clients in the process, to bound the number of connections.
final class SharedConnections implements Connections {
  private static final int MAX_CONCURRENT_CALLS = 32;

  /// The maximum number of concurrent peer list requests. These requests are expensive and have
  /// their own limit so that they never delay heartbeats.
  private static final int MAX_CONCURRENT_LISTS = 4;

  private static final Map<Optional<Identity>, SharedConnections> SHARED =
      new ConcurrentHashMap<>();

  private final Semaphore callPermits = new Semaphore(MAX_CONCURRENT_CALLS, true);
  private final Semaphore listPermits = new Semaphore(MAX_CONCURRENT_LISTS, true);
  private final ListingCache listings = new ListingCache();
  private final HttpCaller caller;

  private SharedConnections(@Nullable Identity identity) {
    caller =
        new HttpCaller(
            Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("hearsay-discovery-call-", 0).factory()),
            identity);
  }

  static SharedConnections of(@Nullable Identity identity) {
    return SHARED.computeIfAbsent(
        Optional.ofNullable(identity), same -> new SharedConnections(identity));
  }

  @Override
  public ListingCache listings() {
    return listings;
  }

  /// Waits for a free connection, then sends the call. The call's timeout limits the wait.
  @Override
  public CallResult send(Call call) throws InterruptedException {
    return send(call, callPermits);
  }

  @Override
  public CallResult sendForList(Call call) throws InterruptedException {
    return send(call, listPermits);
  }

  private CallResult send(Call call, Semaphore free) throws InterruptedException {
    if (!free.tryAcquire(call.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
      return new CallResult.Failed(
          "no answer from " + call.target() + ": too many calls are waiting");
    }
    try {
      return caller.send(call);
    } finally {
      free.release();
    }
  }
}
