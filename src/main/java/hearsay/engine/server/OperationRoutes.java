package hearsay.engine.server;

import hearsay.engine.crdt.CounterRule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.runtime.NodeRunner;
import hearsay.engine.runtime.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/// HTTP handlers for increments and decrements. Each request waits for the outcome of its update.
///
/// | Outcome | Status |
/// |---|---|
/// | acknowledged | 200 |
/// | rejected: the counter is at a limit (0 for the versioned counter) | 409 |
/// | rejected: the log cannot be written | 507 |
/// | rejected: the node is stopping, or too many requests are waiting | 503 |
/// | unknown: a write failed midway, or the node failed | 500 with `"outcome":"unknown"` |
/// | unknown: timed out | 504 with `"outcome":"unknown"` |
final class OperationRoutes {
  /// The largest increment or decrement that the versioned counter accepts in one request.
  static final long MAX_VERSIONED = 10_000;

  /// How long a request waits for its update's outcome before the disk is considered broken.
  private static final long TIMEOUT_SECONDS = 10;

  /// The maximum number of pending updates. It is lower than the HTTP connection limit, so that
  /// connections remain available for health checks if the disk hangs.
  static final int MAX_WAITING = HttpSettings.DEFAULT_CONNECTIONS * 3 / 4;

  private final NodeRunner node;
  private final BooleanSupplier isServing;
  private final Semaphore permits = new Semaphore(MAX_WAITING);

  OperationRoutes(NodeRunner node, BooleanSupplier isServing) {
    this.node = node;
    this.isServing = isServing;
  }

  Response increment(Request request) throws InterruptedException {
    return operate(amount(request), 0);
  }

  Response decrement(Request request) throws InterruptedException {
    return operate(0, amount(request));
  }

  private long amount(Request request) {
    QueryParameters.allowOnly(request, "by");
    if (request.hasBody()) {
      throw HttpStatusException.of(400, "a request body is not allowed; pass the amount as ?by=n");
    }
    var max = node.settings().rule() == CounterRule.PN ? Tally.MAX_PER_REQUEST : MAX_VERSIONED;
    return QueryParameters.count(request, "by", max);
  }

  private Response operate(long increments, long decrements) throws InterruptedException {
    if (!isServing.getAsBoolean()) {
      throw HttpStatusException.of(503, "the node is shutting down");
    }
    if (!permits.tryAcquire()) {
      throw HttpStatusException.of(
          503,
          "%d requests are already waiting for the log; try again later".formatted(MAX_WAITING));
    }
    try {
      return awaitResponse(node.operate(increments, decrements));
    } finally {
      permits.release();
    }
  }

  private Response awaitResponse(CompletableFuture<Outcome> answer) throws InterruptedException {
    try {
      return switch (answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        case Outcome.Acknowledged(var state) -> NodeApi.counter(node, state);
        case Outcome.Refused(var cause, var reason) ->
            throw HttpStatusException.of(status(cause), reason.toString());
        case Outcome.Unknown(var reason) -> unknown(500, reason.toString());
      };
    } catch (TimeoutException e) {
      return unknown(504, "no acknowledgement within %d s".formatted(TIMEOUT_SECONDS));
    } catch (ExecutionException e) {
      return unknown(500, "the node failed");
    }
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
