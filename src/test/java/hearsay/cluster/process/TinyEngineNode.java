package hearsay.cluster.process;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.net.http.HttpService;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.Request;
import hearsay.engine.net.http.Response;
import hearsay.engine.net.http.Route;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// The smallest engine there is: a process that tells everybody all that it knows, by HTTP, twenty
/// times a second.
final class TinyEngineNode {
  private static final long PERIOD_NANOS = 50_000_000;

  private final ReportFeed feed = new ReportFeed();
  private final Set<String> peers = ConcurrentHashMap.newKeySet();
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private PnCounter state = PnCounter.empty();
  private PeerAddress address = new PeerAddress("127.0.0.1", 1);
  private ActorId actor = new ActorId("nobody", 0);
  private long messages;

  static void main(String[] arguments) throws IOException {
    var settings =
        Arrays.stream(arguments)
            .map(argument -> argument.split("=", 2))
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    new TinyEngineNode().run(Integer.parseInt(settings.get("port")));
  }

  private void run(int port) throws IOException {
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    var routes =
        List.of(
            Route.post("/increment", request -> count(by(request), 0)),
            Route.post("/decrement", request -> count(0, by(request))),
            Route.get("/events", request -> feed.after(number(request, "after"))),
            Route.post("/join", request -> done(peers.add(peer(request)))),
            Route.post("/forget", request -> done(peers.remove(peer(request)))),
            Route.post("/cut", request -> done(cut.add(peer(request)))),
            Route.post("/heal", request -> done(cut.remove(peer(request)))),
            Route.post("/hear", this::hear));
    var service =
        HttpService.start(
            new InetSocketAddress("127.0.0.1", port), routes, HttpSettings.DEFAULT, threads);
    address = new PeerAddress("127.0.0.1", service.url().getPort());
    actor = new ActorId(address.toString(), ProcessHandle.current().pid());
    var gossip = new HttpCaller(threads);
    threads.execute(() -> tellAll(gossip));
    var ready =
        Json.object()
            .put("api", service.url().toString())
            .put("address", address.toString())
            .put("actor", actor.toString())
            .set("entries", ReportFeed.entries(state));
    System.out.write(Json.bytes(ready));
    System.out.println();
    while (System.in.read() >= 0) {}
    Runtime.getRuntime().halt(0);
  }

  private synchronized Response count(long increments, long decrements) {
    state = state.plus(actor, increments, decrements);
    feed.add(new NodeReport.Applied(increments, decrements, state));
    return Response.ok(Json.object().put("value", state.value()).put("events", feed.last()));
  }

  private void tellAll(HttpCaller gossip) {
    while (true) {
      new TreeSet<>(peers).stream().filter(peer -> !isOwn(peer)).forEach(to -> tell(gossip, to));
      LockSupport.parkNanos(PERIOD_NANOS);
    }
  }

  private boolean isOwn(String peer) {
    return peer.equals(address.toString());
  }

  private void tell(HttpCaller gossip, String to) {
    if (cut.contains(to)) {
      return;
    }
    var said = Json.object().put("from", address.toString());
    synchronized (this) {
      feed.add(
          new NodeReport.Sent(++messages, PeerAddress.parse(to), MessageKind.STATE, 100, state));
      said.put("message", messages).set("entries", ReportFeed.entries(state));
    }
    peers.forEach(said.putArray("peers")::add);
    try {
      gossip.send(Call.post(URI.create("http://" + to + "/hear"), said));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Response hear(Request request) {
    var from = request.text("from");
    if (!cut.contains(from)) {
      var said = request.json();
      var entries = ReportJson.readState(said.path("entries"));
      said.path("peers").forEach(peer -> peers.add(peer.stringValue()));
      peers.add(from);
      feed.add(
          new NodeReport.Received(
              said.path("message").asLong(),
              PeerAddress.parse(from),
              MessageKind.STATE,
              100,
              entries));
      state = state.merge(entries);
      feed.add(new NodeReport.Visible(state));
    }
    return Response.empty(204);
  }

  private static Response done(boolean any) {
    return Response.empty(204);
  }

  private static String peer(Request request) {
    return request.parameter("peer").orElseThrow();
  }

  private static long by(Request request) {
    return number(request, "by");
  }

  private static long number(Request request, String name) {
    return Long.parseLong(request.parameter(name).orElse("1"));
  }
}
