package hearsay.engines.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.cluster.process.ReportFeed;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.net.http.HttpService;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.net.http.Route;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.node.ObjectNode;

/// The process of one node. Arguments are `name=n1`, `host=`, `port=`, `data=` for a directory if
/// the node shall keep what it holds, and the settings that `engine.json` lists; the first line of
/// its output says where it can be asked. It ends with its input, and so with whoever started it,
/// even if that is killed.
final class PekkoMain {
  private static final String DATA = "pekko.cluster.distributed-data.";

  private final String name;
  private final PekkoNode node;
  private final AtomicLong lastWrite = new AtomicLong();

  /// The quorum writes whose outcome has not been requested yet, by number.
  private final Map<Long, PekkoNode.Write> writes = new ConcurrentHashMap<>();

  private PekkoMain(String name, PekkoNode node) {
    this.name = name;
    this.node = node;
  }

  static void main(String[] arguments) {
    var answers = System.out;
    System.setOut(System.err); // whatever Pekko has to say
    try {
      serve(settings(arguments), answers);
    } catch (IOException | RuntimeException e) {
      e.printStackTrace();
    }
    System.exit(0); // its threads would go on
  }

  private static void serve(Config settings, PrintStream answers) throws IOException {
    var host = settings.getString("pekko.remote.artery.canonical.hostname");
    try (var node = new PekkoNode(settings);
        var executor = Executors.newVirtualThreadPerTaskExecutor();
        var api =
            HttpService.start(
                new InetSocketAddress(host, 0),
                new PekkoMain(settings.getString("hearsay.name"), node).routes(),
                HttpSettings.DEFAULT,
                executor)) {
      var ready =
          Json.object()
              .put("api", api.url().toString())
              .put("address", node.address().toString())
              .put("actor", node.actor())
              .set("entries", ReportFeed.entries(node.state()));
      answers.write(Json.bytes(ready));
      answers.println();
      answers.flush();
      while (System.in.read() >= 0) {}
    }
  }

  private static Config settings(String[] arguments) {
    var settings = new HashMap<String, Object>();
    for (var argument : arguments) {
      var parts = argument.split("=", 2);
      switch (parts[0]) {
        case "name" -> settings.put("hearsay.name", parts[1]);
        case "host" -> settings.put("pekko.remote.artery.canonical.hostname", parts[1]);
        case "port" -> settings.put("pekko.remote.artery.canonical.port", parts[1]);
        case "data" -> {
          settings.put(DATA + "durable.keys", List.of("*"));
          settings.put(DATA + "durable.lmdb.dir", parts[1]);
        }
        case "gossip" -> settings.put(DATA + "gossip-interval", parts[1]);
        case "notify" -> settings.put(DATA + "notify-subscribers-interval", parts[1]);
        case "write" -> settings.put("hearsay.write", parts[1]);
        default -> throw new IllegalArgumentException("unknown setting: " + argument);
      }
    }
    return ConfigFactory.parseMap(settings);
  }

  private List<Route> routes() {
    return List.of(
        Route.get("/counter", request -> Response.ok(counter(node.read(count(request, "r"))))),
        Route.post("/increment", request -> update(request, by(request), 0)),
        Route.post("/decrement", request -> update(request, 0, by(request))),
        Route.post("/outcome", this::outcome),
        Route.post("/await", this::awaitReplicas),
        Route.get("/events", request -> node.feed().after(number(request, "after", 0))),
        Route.post("/join", this::join),
        Route.post("/cut", request -> cut(request, true)),
        Route.post("/heal", request -> cut(request, false)),
        Route.post("/forget", this::forget));
  }

  private Response update(Request request, long increments, long decrements) {
    if (request.parameter("w").isEmpty()) {
      return Response.ok(counter(node.add(increments, decrements)));
    }
    var write = node.write(increments, decrements, count(request, "w"));
    var number = lastWrite.incrementAndGet();
    writes.put(number, write);
    return Response.ok(counter(write.state()).put("write", number));
  }

  private Response outcome(Request request) {
    var write = writes.remove(number(request, "write", 0));
    if (write == null) {
      throw HttpStatusException.badField("write", "'write' must be the number of a pending write");
    }
    return Response.ok(counter(PekkoNode.outcome(write)));
  }

  private Response awaitReplicas(Request request) throws InterruptedException {
    node.awaitReplicas(count(request, "replicas"));
    return Response.empty(204);
  }

  private ObjectNode counter(PnCounter state) {
    return Json.object()
        .put("node", name)
        .put("value", state.value())
        .put("version", state.version())
        .put("rule", "pn")
        .put("events", node.feed().last())
        .set("entries", ReportFeed.entries(state));
  }

  private Response join(Request request) throws InterruptedException {
    node.join(peer(request));
    return Response.empty(204);
  }

  private Response forget(Request request) {
    node.forget(peer(request));
    return Response.empty(204);
  }

  private Response cut(Request request, boolean isCut) throws InterruptedException {
    try {
      node.setCut(peer(request), isCut);
      return Response.empty(204);
    } catch (ExecutionException e) {
      throw HttpStatusException.of(500, "Pekko's test mode rejected the request: " + e.getCause());
    }
  }

  private static PeerAddress peer(Request request) {
    try {
      return PeerAddress.parse(request.parameter("peer").orElse(""));
    } catch (IllegalArgumentException e) {
      throw HttpStatusException.badField("peer", e.getMessage());
    }
  }

  private static int count(Request request, String name) {
    return Math.clamp(number(request, name, 1), 1, Integer.MAX_VALUE);
  }

  private static long by(Request request) {
    return number(request, "by", 1);
  }

  private static long number(Request request, String name, long usual) {
    var text = request.parameter(name).orElse(Long.toString(usual));
    if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < usual) {
      throw HttpStatusException.badField(
          name, "'%s' must be a whole number of at least %d".formatted(name, usual));
    }
    return Long.parseLong(text);
  }
}
