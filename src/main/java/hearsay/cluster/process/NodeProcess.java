package hearsay.cluster.process;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.MalformedJsonException;
import hearsay.engine.protocol.PeerAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// The process of one third-party node. The node first prints its addresses and state as JSON:
///
/// `{"api":"http://127.0.0.1:4001", "address":"127.0.0.1:7001", "actor":"127.0.0.1:7001#1f",
/// "entries":{}}`
///
/// | Request | Effect |
/// |---|---|
/// | `POST /increment?by=n`, `POST /decrement?by=n` | updates; `events` is the last report number |
/// | `GET /events?after=n` | see [ReportFeed] |
/// | `POST /join?peer=host:port` | joins the peer's cluster, or founds one if the peer is itself |
/// | `POST /cut?peer=…`, `POST /heal?peer=…` | starts or stops dropping traffic with the peer |
/// | `POST /forget?peer=…` | removes the peer permanently |
///
/// An engine with quorums also serves these requests. Any status but 200 counts as a timeout.
///
/// | Request | Effect |
/// |---|---|
/// | an update with `&w=n` | starts a write to n nodes and returns its number in `write` |
/// | `POST /outcome?write=n` | waits for that write; `entries` is the state just after it |
/// | `GET /counter?r=n` | reads from n nodes; `entries` is the merged state |
/// | `POST /await?replicas=n` | waits until the node can use n replicas in a quorum |
///
/// The node exits when its standard input closes, so it cannot outlive this process.
final class NodeProcess {
  private static final Texts TEXTS = Texts.of(NodeProcess.class);

  private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

  /// Maximum start-up time, long enough for several JVMs starting together on a busy machine.
  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  private static final Duration CALL_LIMIT = Duration.ofSeconds(30);

  /// Maximum size of an HTTP response, large enough for the longest [ReportFeed] response.
  private static final int MAX_RESPONSE_BYTES = 8 << 20;

  private final Process process;
  private final HttpCaller caller;
  private final URI api;
  private final PeerAddress address;
  private final ActorId actor;
  private final PnCounter state;

  private NodeProcess(Process process, HttpCaller caller, JsonNode greeting) {
    this.process = process;
    this.caller = caller;
    api = URI.create(greeting.path("api").asString(""));
    address = PeerAddress.parse(greeting.path("address").asString(""));
    actor = ReportJson.actor(greeting.path("actor").asString(""));
    state = ReportJson.readState(greeting.path("entries"));
  }

  /// Launches a node with one `key=value` argument per setting and waits until its API is ready.
  static NodeProcess start(Path home, Map<String, String> settings, HttpCaller caller)
      throws IOException {
    var launcher = EngineLauncher.command(home, System.getenv());
    var command = new ArrayList<>(launcher);
    settings.forEach((key, value) -> command.add(key + "=" + value));
    var process = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
    // Killing a process whose start-up times out unblocks the read of its output.
    var watchdog =
        Scheduler.SYSTEM.at(
            System.nanoTime() + START_LIMIT.toNanos(),
            () -> Scheduler.SYSTEM.spawn(process::destroyForcibly));
    try {
      var line = new BufferedReader(process.inputReader(StandardCharsets.UTF_8)).readLine();
      if (line == null) {
        throw new IOException(TEXTS.get("silent", String.join(" ", launcher)));
      }
      return new NodeProcess(process, caller, Json.parse(line.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException | MalformedJsonException | IllegalArgumentException e) {
      process.destroyForcibly();
      throw new IOException(TEXTS.get("failed", String.valueOf(e.getMessage())), e);
    } finally {
      watchdog.cancel();
    }
  }

  PeerAddress address() {
    return address;
  }

  ActorId actor() {
    return actor;
  }

  PnCounter state() {
    return state;
  }

  Process process() {
    return process;
  }

  CallResult call(String method, String request) throws InterruptedException {
    var uri = api.resolve(request);
    var call = method.equals("GET") ? Call.get(uri) : Call.post(uri, null);
    return caller.send(call.withTimeout(CALL_LIMIT).withMaxResponseBytes(MAX_RESPONSE_BYTES));
  }

  /// Posts an action such as "cut" to the node. Logs a failure unless the node has exited.
  void sendCommand(String action, PeerAddress peer) {
    post("/%s?peer=%s".formatted(action, peer));
  }

  /// Waits until the node knows `count` replicas. Logs a timeout, after which quorum requests
  /// report the missing replicas themselves.
  void awaitReplicas(int count) {
    post("/await?replicas=" + count);
  }

  private void post(String request) {
    try {
      if (call("POST", request) instanceof CallResult.Failed(var reason) && process.isAlive()) {
        LOG.warn("the node at {} did not confirm {}: {}", address, request, reason);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void kill() {
    process.destroyForcibly().onExit().join();
  }
}
