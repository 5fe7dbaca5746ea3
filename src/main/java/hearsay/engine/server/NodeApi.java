package hearsay.engine.server;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.net.http.HttpService;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.net.http.Route;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.runtime.NodeRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// The HTTP API of one node.
///
/// | Request | Response |
/// |---|---|
/// | `GET /counter` | `node`, `value`, `version`, `rule`; numbers are exact integers |
/// | `POST /increment[?by=n]`, `POST /decrement[?by=n]` | the counter, once acknowledged |
/// | `GET /peers` | array of `addr`, `state`, `provenance`, `lastHeardSeconds` (null for never) |
/// | `GET /health` | 200, or 503 if the node is stopping or has lost its log |
/// | `GET /metrics` | Prometheus text |
///
/// Updates take a consistency level as `w` and reads as `r`; both take a `timeout`. An invalid
/// parameter results in 400. [OperationRoutes] lists the statuses of failed requests.
public final class NodeApi implements AutoCloseable {
  private static final double NANOS_PER_SECOND = 1e9;

  private final NodeRunner node;
  private final NodeMetrics metrics;
  private final Clock clock;
  private final @Nullable MeteredLog log;
  private final MetricsPage metricsPage;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpService service;
  private volatile boolean isStopping;

  /// Starts the API server. `log` is null if the node has no write-ahead log.
  ///
  /// @throws IOException if the address cannot be bound
  public NodeApi(
      NodeRunner node,
      NodeMetrics metrics,
      @Nullable MeteredLog log,
      Clock clock,
      InetSocketAddress listen,
      HttpSettings settings)
      throws IOException {
    this.node = node;
    this.metrics = metrics;
    this.clock = clock;
    this.log = log;
    this.metricsPage = new MetricsPage(node, metrics, log, clock, clock.nowNanos());
    var operations = new OperationRoutes(node, this::isServing);
    var routes =
        List.of(
            Route.get("/counter", operations::read),
            Route.post("/increment", operations::increment),
            Route.post("/decrement", operations::decrement),
            Route.get("/peers", this::peers),
            Route.get("/health", this::health),
            Route.get("/metrics", this::metrics));
    this.service = HttpService.start(listen, routes, settings, executor);
  }

  public URI url() {
    return service.url();
  }

  /// Rejects further updates and makes `/health` report that the node is stopping.
  public void beginStop() {
    isStopping = true;
  }

  /// Stops the server, giving running requests at most one second to finish. Idempotent.
  @Override
  public void close() {
    beginStop();
    service.close();
    executor.shutdownNow();
  }

  static Response counter(NodeRunner node, CounterState state) {
    return Response.ok(
        Json.object()
            .put("node", node.settings().actor().name())
            .put("value", state.value())
            .put("version", state.version())
            .put("rule", state.rule().keyword()));
  }

  private boolean isServing() {
    return !isStopping && node.isRunning();
  }

  private Response peers(Request request) {
    QueryParameters.requireNone(request);
    var list = Json.array();
    var nowNanos = clock.nowNanos();
    for (var peer : node.peers()) {
      var entry = list.addObject();
      entry.put("addr", peer.address().toString());
      entry.put("state", peer.state().name().toLowerCase(Locale.ROOT));
      entry.put("provenance", peer.provenance().name().toLowerCase(Locale.ROOT));
      if (peer.lastHeardNanos() == Long.MIN_VALUE) {
        entry.putNull("lastHeardSeconds");
      } else {
        var ago = Math.max(0, nowNanos - peer.lastHeardNanos());
        entry.put("lastHeardSeconds", ago / NANOS_PER_SECOND);
      }
    }
    return Response.ok(list);
  }

  private Response health(Request request) {
    QueryParameters.requireNone(request);
    var loss = log == null ? Optional.<String>empty() : log.permanentFailure();
    var isHealthy = isServing() && loss.isEmpty();
    var health =
        Json.object()
            .put("status", isHealthy ? "ok" : isServing() ? "log lost" : "stopping")
            .put("node", node.settings().actor().name())
            .put("addr", node.settings().address().toString());
    if (log != null) {
      health.put("log", loss.or(log::lastError).orElse("ok"));
    }
    var discovery = metrics.discovery;
    if (discovery != null) {
      health.put("discovery", discovery);
    }
    return Response.json(isHealthy ? 200 : 503, health);
  }

  private Response metrics(Request request) {
    QueryParameters.requireNone(request);
    return Response.text(PrometheusText.CONTENT_TYPE, metricsPage.text(service));
  }
}
