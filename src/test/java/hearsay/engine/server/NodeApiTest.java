package hearsay.engine.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.transport.SystemClock;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeRunner;
import hearsay.engine.wal.Log;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class NodeApiTest {
  private static final PeerAddress PEER = new PeerAddress("127.0.0.1", 1);

  private final HttpClient client = HttpClient.newHttpClient();
  private final BrokenDisk disk = new BrokenDisk();
  private NodeRunner node;
  private NodeApi api;

  @AfterEach
  void close() {
    api.close();
    node.close();
  }

  @Test
  void countsAndAnswersWithTheStateAfterTheAcknowledgement() throws Exception {
    serve(Rule.PN);

    assertThat(json(post("/increment"))).isEqualTo(counter(1, 1));
    assertThat(json(post("/increment?by=41"))).isEqualTo(json(get("/counter")));
    assertThat(json(post("/decrement?by=2"))).isEqualTo(counter(40, 44));
  }

  @Test
  void numbersAreExactFarBeyondWhatADoubleHolds() throws Exception {
    serve(Rule.PN);

    node.operate(Tally.MAX - 1, 0).join();

    assertThat(post("/increment").body()).contains("\"value\":4611686018427387904,");
    assertThat(post("/increment").statusCode()).as("no room is left").isEqualTo(409);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "PN|/increment?by=0|by|'by' must be at least 1",
        "PN|/increment?by=-3|by|'by' must be at least 1",
        "PN|/decrement?by=x|by|'by' is not a whole number",
        "PN|/decrement?by=|by|'by' is not a whole number",
        "PN|/increment?by=1.5|by|'by' is not a whole number",
        "PN|/increment?by=1000000001|by|'by' must be at most 1000000000",
        "PN|/increment?by=99999999999999999999999|by|'by' must be at most",
        "VERSIONED|/increment?by=10001|by|'by' must be at most 10000",
        "PN|/increment?times=3|times|unknown parameter 'times'",
      })
  void whatIsWrongWithARequestIsNamed(Rule rule, String path, String field, String complaint)
      throws Exception {
    serve(rule);

    var answer = post(path);

    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(json(answer).path("field").asString()).isEqualTo(field);
    assertThat(json(answer).path("error").asString()).startsWith(complaint);
    assertThat(json(get("/counter")).path("value").asLong()).isZero();
  }

  @Test
  void theLongestSeriesUnderPart0IsWhatANodeTakes() throws Exception {
    serve(Rule.VERSIONED);

    assertThat(json(post("/increment?by=10000")).path("value").asLong()).isEqualTo(10_000);
  }

  @Test
  void questionsTakeNoParameters() throws Exception {
    serve(Rule.PN);

    for (var path : List.of("/counter", "/peers", "/health", "/metrics")) {
      assertThat(get(path + "?x=1").statusCode()).as(path).isEqualTo(400);
    }
  }

  @Test
  void aBodyIsNotReadAsIfItWereAQuery() throws Exception {
    serve(Rule.PN);

    assertThat(post("/increment", "{\"by\":5}").statusCode()).isEqualTo(400);
    assertThat(post("/increment", "x".repeat(70_000)).statusCode()).isEqualTo(413);
    assertThat(json(get("/counter")).path("value").asLong()).isZero();
  }

  @Test
  void whatIsNotThereIs404AndTheWrongMethod405() throws Exception {
    serve(Rule.PN);

    assertThat(get("/count").statusCode()).isEqualTo(404);
    assertThat(get("/increment").statusCode()).isEqualTo(405);
    assertThat(post("/counter").statusCode()).isEqualTo(405);
  }

  @Test
  void aPageOfAnotherOriginCanNotCount() throws Exception {
    serve(Rule.PN);
    var own = api.url().getAuthority();

    assertThat(raw("POST", own, "Origin: http://evil.example\r\n")).startsWith("HTTP/1.1 403");
    assertThat(raw("POST", "evil.example", "")).startsWith("HTTP/1.1 403");
    assertThat(raw("POST", "lab5:" + api.url().getPort(), "")).startsWith("HTTP/1.1 200");
    assertThat(json(get("/counter")).path("value").asLong()).isEqualTo(1);
  }

  @Test
  void whatTheCounterCanNotTakeIsAConflict() throws Exception {
    serve(Rule.VERSIONED);

    var answer = post("/decrement");

    assertThat(answer.statusCode()).isEqualTo(409);
    assertThat(json(answer).path("error").asString()).contains(Detail.of("operation.zero").text());
  }

  @Test
  void aFullDiskIsInsufficientStorageAndHealthNamesIt() throws Exception {
    serve(Rule.PN);
    disk.answer = new Log.Appended.NotWritten("the disk is full");

    var answer = post("/increment");

    assertThat(answer.statusCode()).isEqualTo(507);
    assertThat(json(answer).path("error").asString()).contains("the disk is full");
    assertThat(json(get("/health")).path("log").asString()).isEqualTo("the disk is full");
    assertThat(get("/health").statusCode()).isEqualTo(200);
    disk.answer = new Log.Appended.Durable();
    assertThat(json(post("/increment")).path("value").asLong()).isEqualTo(1);
    assertThat(json(get("/health")).path("log").asString()).isEqualTo("ok");
  }

  @Test
  void aNodeWhoseLogWasTakenAwayIsNotWell() throws Exception {
    serve(Rule.PN);
    disk.loss = "the log directory was taken away";

    assertThat(get("/health").statusCode()).isEqualTo(503);
    assertThat(json(get("/health")).path("status").asString()).isEqualTo("log lost");
    assertThat(json(get("/health")).path("log").asString()).isEqualTo(disk.loss);
  }

  @Test
  void whatMayBeOnDiskOrNotIsSaidToBeUnknown() throws Exception {
    serve(Rule.PN);
    disk.answer = new Log.Appended.Unknown("the disk broke");

    var answer = post("/increment");

    assertThat(answer.statusCode()).isEqualTo(500);
    assertThat(json(answer).path("outcome").asString()).isEqualTo("unknown");
    assertThat(json(answer).path("error").asString()).contains("the disk broke");
  }

  @Test
  void aNodeThatStopsSaysSo() throws Exception {
    serve(Rule.PN);
    assertThat(json(get("/health")).path("status").asString()).isEqualTo("ok");

    api.beginStop();

    assertThat(get("/health").statusCode()).isEqualTo(503);
    assertThat(json(get("/health")).path("status").asString()).isEqualTo("stopping");
    assertThat(post("/increment").statusCode()).isEqualTo(503);
    assertThat(get("/counter").statusCode()).isEqualTo(200);
  }

  @Test
  void peersAreListedAsTheNodeSeesThem() throws Exception {
    serve(Rule.PN);

    var peers = json(get("/peers"));

    assertThat(peers.findValuesAsString("addr")).containsExactly(PEER.toString());
    assertThat(peers.get(0).path("state").asString()).isIn("active", "suspect", "gone");
    assertThat(peers.get(0).path("lastHeardSeconds").isNull()).isTrue();
  }

  @Test
  @Tag("long")
  void healthIsToldWhileADiskHangsAndEveryoneWaits() throws Exception {
    serve(Rule.PN);
    disk.hang = new CountDownLatch(1);
    var waiting = new ArrayList<Socket>();
    try {
      for (var i = 0; i < HttpSettings.DEFAULT_CONNECTIONS; i++) {
        var socket = new Socket("127.0.0.1", api.url().getPort());
        socket.getOutputStream().write(head("POST", "localhost", "").getBytes(US_ASCII));
        waiting.add(socket);
      }

      assertThat(get("/health").statusCode()).isEqualTo(200);
      // Whose request comes last is not said: each has a thread of its own.
      assertThat(waiting.reversed())
          .as("those for whom there is no room are told to come again")
          .anySatisfy(socket -> assertThat(status(socket)).isEqualTo("HTTP/1.1 503"));
    } finally {
      disk.hang.countDown();
      for (var socket : waiting) {
        socket.close();
      }
    }
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(12), US_ASCII);
  }

  @Test
  void eachBrokenStreamIsCountedEvenWhereOneLineWarnsOfMany() throws Exception {
    serve(Rule.PN);

    for (var i = 0; i < 5; i++) {
      try (var stranger = new Socket("127.0.0.1", node.settings().address().port())) {
        stranger.getOutputStream().write("\0\0\0".getBytes(US_ASCII));
        stranger.getInputStream().read(); // the node hangs up
      }
    }

    assertThat(get("/metrics").body())
        .contains("\nhearsay_frames_rejected_total{rule=\"address_length\"} 5\n");
  }

  @Test
  void metricsAreInTheFormatOfPrometheus() throws Exception {
    serve(Rule.PN);
    post("/increment?by=5");
    post("/decrement");

    var answer = get("/metrics");

    assertThat(answer.headers().firstValue("Content-Type"))
        .hasValue("text/plain; version=0.0.4; charset=utf-8");
    assertThat(answer.body().lines())
        .contains(
            "# TYPE hearsay_increments_total counter",
            "hearsay_increments_total 5",
            "hearsay_decrements_total 1",
            "hearsay_counter_value 4",
            "hearsay_counter_version 6",
            "hearsay_log_commit_duration_seconds_count 2")
        .allMatch(line -> line.matches("# (HELP|TYPE) \\w+ .+|\\w+(\\{.*})? -?[0-9.E-]+"))
        .doesNotHaveDuplicates();
  }

  private void serve(Rule rule) throws IOException {
    var metrics = new NodeMetrics();
    var transport = TcpTransport.listen("127.0.0.1", 0, metrics);
    var meter = new MeteredLog(disk);
    var settings =
        NodeSettings.of(new ActorId("n1", 1), transport.address(), rule)
            .with(new RecoveredState(RecoveredState.empty(rule), RecoveredState.Kind.LOG));
    var clock = SystemClock.shared();
    node = NodeRunner.start(settings, List.of(PEER), transport, clock, metrics, 1, meter);
    api =
        new NodeApi(
            node,
            metrics,
            meter,
            clock,
            new InetSocketAddress("127.0.0.1", 0),
            HttpSettings.DEFAULT.withAlsoKnownAs(Set.of("lab5")));
  }

  private HttpResponse<String> get(String path) throws Exception {
    return client.send(
        HttpRequest.newBuilder(api.url().resolve(path)).build(), BodyHandlers.ofString());
  }

  private HttpResponse<String> post(String path) throws Exception {
    return post(path, "");
  }

  private HttpResponse<String> post(String path, String body) throws Exception {
    var request =
        HttpRequest.newBuilder(api.url().resolve(path)).POST(BodyPublishers.ofString(body));
    return client.send(request.build(), BodyHandlers.ofString());
  }

  /// A request whose head is written by hand, as a client that lies would.
  private String raw(String method, String host, String moreHeaders) throws IOException {
    try (var socket = new Socket("127.0.0.1", api.url().getPort())) {
      socket.getOutputStream().write(head(method, host, moreHeaders).getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  private static String head(String method, String host, String moreHeaders) {
    return "%s /increment HTTP/1.1\r\nHost: %s\r\n%sConnection: close\r\nContent-Length: 0\r\n\r\n"
        .formatted(method, host, moreHeaders);
  }

  private static JsonNode json(HttpResponse<String> answer) {
    return json(answer.body());
  }

  private static JsonNode json(String text) {
    return Json.parse(text.getBytes(StandardCharsets.UTF_8));
  }

  private static JsonNode counter(long value, long version) {
    return json(
        "{\"node\":\"n1\",\"value\":%d,\"version\":%d,\"rule\":\"pn\"}".formatted(value, version));
  }

  /// A log on no disk, that answers as it is told.
  private static final class BrokenDisk implements Log {
    private volatile Appended answer = new Appended.Durable();
    private volatile CountDownLatch hang = new CountDownLatch(0);
    private volatile @Nullable String loss;

    @Override
    public Appended append(ActorId actor, CounterState changed) {
      try {
        hang.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return answer;
    }

    @Override
    public Optional<String> permanentFailure() {
      return Optional.ofNullable(loss);
    }

    @Override
    public boolean close(ActorId actor, CounterState state) {
      return true;
    }

    @Override
    public void abandon() {}
  }
}
