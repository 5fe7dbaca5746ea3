package hearsay.engine.server;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Tally;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.runtime.NodeRunner;
import hearsay.engine.runtime.Outcome;
import hearsay.engine.runtime.QuorumOutcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// HTTP handlers for increments, decrements and reads. Each request waits for its outcome.
///
/// | Outcome | Status |
/// |---|---|
/// | acknowledged | 200 |
/// | rejected: the consistency level is impossible | 400 |
/// | rejected: the counter is at a limit (0 for the versioned counter) | 409 |
/// | rejected: the log cannot be written | 507 |
/// | rejected: the node is stopping, or too many requests are waiting | 503 |
/// | unknown: a write failed midway, or the node failed | 500 with `"outcome":"unknown"` |
/// | unknown: timed out, or the node stopped before a quorum | 504 with `"outcome":"unknown"` |
/// | a read reached no quorum | 504 |
final class OperationRoutes {
  /// The largest increment or decrement that the versioned counter accepts in one request.
  static final long MAX_VERSIONED = 10_000;

  /// How long a request waits for its update's outcome before the disk is considered broken.
  private static final Duration LOG_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(2);

  /// Extra time for the node to report a quorum timeout itself, with the number of answers.
  private static final Duration GRACE_PERIOD = Duration.ofMillis(250);

  /// The maximum number of pending requests. It is lower than the HTTP connection limit, so that
  /// connections remain available for health checks if the disk hangs.
  static final int MAX_WAITING = HttpSettings.DEFAULT_CONNECTIONS * 3 / 4;

  /// The part of [#MAX_WAITING] that quorum requests may use. The rest keeps updates with W = 1
  /// available during a network partition.
  static final int MAX_WAITING_FOR_QUORUM = HttpSettings.DEFAULT_CONNECTIONS / 2;

  /// With more pending requests than this, those whose clients have gone are ended.
  static final int CROWDED = 64;

  private static final long CLIENT_CHECK_NANOS = 250_000_000L;

  private final NodeRunner node;
  private final BooleanSupplier isServing;
  private final Semaphore permits = new Semaphore(MAX_WAITING);
  private final Semaphore quorumPermits = new Semaphore(MAX_WAITING_FOR_QUORUM);

  OperationRoutes(NodeRunner node, BooleanSupplier isServing) {
    this.node = node;
    this.isServing = isServing;
  }

  Response increment(Request request) throws InterruptedException {
    return write(request, amount(request), 0);
  }

  Response decrement(Request request) throws InterruptedException {
    return write(request, 0, amount(request));
  }

  Response read(Request request) throws InterruptedException {
    QueryParameters.allowOnly(request, "r", "timeout");
    var level = QueryParameters.level(request, "r");
    var timeout = QueryParameters.timeout(request, QUORUM_TIMEOUT);
    if (level.isLocal()) {
      return NodeApi.counter(node, node.state().asCounter());
    }
    try {
      return response(
          awaitQuorum(request, () -> node.read(level, timeout.toNanos()), timeout), false);
    } catch (TimeoutException e) {
      throw HttpStatusException.of(504, "no quorum within %d ms".formatted(timeout.toMillis()));
    } catch (ExecutionException e) {
      throw HttpStatusException.of(500, "the node failed");
    }
  }

  private long amount(Request request) {
    QueryParameters.allowOnly(request, "by", "w", "timeout");
    if (request.hasBody()) {
      throw HttpStatusException.of(400, "a request body is not allowed; pass the amount as ?by=n");
    }
    var max =
        switch (node.settings().rule().type()) {
          case PN -> Tally.MAX_PER_REQUEST;
          case VERSIONED -> MAX_VERSIONED;
          case CART, CUSTOM_COUNTER -> throw Feature.STANDALONE_NODES.refused();
        };
    return QueryParameters.count(request, "by", max);
  }

  private Response write(Request request, long increments, long decrements)
      throws InterruptedException {
    var level = QueryParameters.level(request, "w");
    var timeout = QueryParameters.timeout(request, level.isLocal() ? LOG_TIMEOUT : QUORUM_TIMEOUT);
    try {
      if (level.isLocal()) {
        return response(await(request, () -> node.operate(increments, decrements), timeout));
      }
      var outcome =
          awaitQuorum(
              request, () -> node.write(increments, decrements, level, timeout.toNanos()), timeout);
      return response(outcome, true);
    } catch (TimeoutException e) {
      return unknown(504, "no acknowledgement within %d ms".formatted(timeout.toMillis()));
    } catch (ExecutionException e) {
      return unknown(500, "the node failed");
    }
  }

  private QuorumOutcome awaitQuorum(
      Request request, Supplier<CompletableFuture<QuorumOutcome>> call, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!quorumPermits.tryAcquire()) {
      throw overloaded(MAX_WAITING_FOR_QUORUM);
    }
    try {
      return await(request, call, timeout.plus(GRACE_PERIOD));
    } finally {
      quorumPermits.release();
    }
  }

  private <T> T await(Request request, Supplier<CompletableFuture<T>> call, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!isServing.getAsBoolean()) {
      throw HttpStatusException.of(503, "the node is shutting down");
    }
    if (!permits.tryAcquire()) {
      throw overloaded(MAX_WAITING);
    }
    try {
      return awaitWhileConnected(request, call.get(), timeout);
    } finally {
      permits.release();
    }
  }

  /// Gives up on a client that has gone, but only while places are scarce, because a client that
  /// has merely finished sending looks the same.
  private <T> T awaitWhileConnected(Request request, CompletableFuture<T> answer, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (true) {
      long remainingNanos = deadlineNanos - System.nanoTime();
      try {
        return answer.get(Math.min(remainingNanos, CLIENT_CHECK_NANOS), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        if (remainingNanos <= CLIENT_CHECK_NANOS) {
          throw e;
        } else if (MAX_WAITING - permits.availablePermits() > CROWDED && request.isClientGone()) {
          answer.cancel(false);
          throw e;
        }
      }
    }
  }

  private Response response(QuorumOutcome outcome, boolean isWrite) {
    return switch (outcome) {
      case QuorumOutcome.Confirmed(var state) -> NodeApi.counter(node, state);
      case QuorumOutcome.Unconfirmed(var reason) when isWrite -> unknown(504, reason.toString());
      case QuorumOutcome.Unconfirmed(var reason) ->
          throw HttpStatusException.of(504, reason.toString());
      case QuorumOutcome.Impossible(var reason) ->
          throw HttpStatusException.badField(isWrite ? "w" : "r", reason.toString());
      case QuorumOutcome.Failed(var local) -> response(local);
    };
  }

  private Response response(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Acknowledged(var state) -> NodeApi.counter(node, state.asCounter());
      case Outcome.Refused(var cause, var reason) ->
          throw HttpStatusException.of(status(cause), reason.toString());
      case Outcome.Unknown(var reason) -> unknown(500, reason.toString());
    };
  }

  private static HttpStatusException overloaded(int limit) {
    return HttpStatusException.of(
        503,
        "%d requests are already waiting for the log or a quorum; try again later"
            .formatted(limit));
  }

  private static int status(Outcome.Cause cause) {
    return switch (cause) {
      case COUNTER -> 409;
      case DISK -> 507;
      case QUEUE_FULL, STOP -> 503;
    };
  }

  private static Response unknown(int status, String reason) {
    return Response.json(status, Json.object().put("error", reason).put("outcome", "unknown"));
  }
}
