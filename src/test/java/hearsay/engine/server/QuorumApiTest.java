package hearsay.engine.server;

import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.transport.SystemClock;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.runtime.NodeRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Tests the API of the first of three replicas. They have no gossip peers, so updates spread only
/// through quorum requests.
class QuorumApiTest {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<NodeRunner> nodes = new ArrayList<>();
  private NodeApi api;

  @BeforeEach
  void start() throws IOException {
    var clock = SystemClock.shared();
    var metrics = new NodeMetrics();
    for (var name : List.of("a", "b", "c")) {
      var transport = TcpTransport.listen("127.0.0.1", 0, metrics);
      var settings = NodeSettings.of(new ActorId(name, 1), transport.address(), Rule.PN);
      nodes.add(NodeRunner.start(settings, List.of(), transport, clock, metrics, 1, null));
    }
    var replicas = nodes.stream().map(node -> node.settings().address()).toList();
    nodes.forEach(node -> node.setReplicas(replicas));
    var listen = new InetSocketAddress("127.0.0.1", 0);
    api = new NodeApi(nodes.getFirst(), metrics, null, clock, listen, HttpSettings.DEFAULT);
  }

  @AfterEach
  void stop() {
    nodes.forEach(NodeRunner::close);
    client.shutdownNow();
    api.close();
  }

  @Test
  void aWriteReturnsOnceEnoughReplicasHaveIt() throws Exception {
    assertThat(value("/increment?by=5&w=all&timeout=30s")).isEqualTo(5);
    assertThat(nodes).allMatch(node -> node.state().asCounter().value().intValue() == 5);
    nodes.getLast().crash();

    assertThat(value("/decrement?w=majority&timeout=30s")).isEqualTo(4);
    assertThat(nodes.get(1).state().asCounter().value()).isEqualTo(4);
    assertThat(metrics())
        .contains(
            "hearsay_quorum_writes_total{outcome=\"confirmed\"} 2", "hearsay_repairs_total 0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "majority", "linearizable"})
  void aQuorumReadSeesAnUpdateThatALocalReadMisses(String level) throws Exception {
    nodes.getLast().crash();
    nodes.get(1).operate(7, 0).join();

    assertThat(value("/counter")).isZero();
    assertThat(value("/counter?timeout=30s&r=" + level)).isEqualTo(7);
    assertThat(metrics()).contains("hearsay_quorum_reads_total{outcome=\"confirmed\"} 1");
  }

  @Test
  void aTimeoutKeepsTheWriteAndReturnsNoValue() throws Exception {
    nodes.getLast().crash();

    var write = json(send("/increment?w=all&timeout=20ms"), 504);
    var read = json(send("/counter?r=all&timeout=20ms"), 504);

    assertThat(write.path("outcome").asString()).isEqualTo("unknown");
    assertThat(read.propertyNames()).containsExactly("error");
    await().until(() -> metrics().contains("hearsay_quorum_writes_total{outcome=\"timed_out\"} 1"));
    assertThat(value("/counter")).isEqualTo(1);
  }

  @Test
  void shutdownAnswersAWaitingWriteWithOutcomeUnknown() throws Exception {
    nodes.getLast().crash();
    var write = send("/increment?w=all&timeout=60s");
    await().until(() -> value("/counter") == 1);
    assertThat(metrics()).contains("hearsay_quorum_pending 1");

    nodes.getFirst().close();

    await().until(write::isDone);
    assertThat(json(write, 504).path("outcome").asString()).isEqualTo("unknown");
  }

  @Test
  @Tag("long")
  void waitingQuorumRequestsLeaveRoomForLocalWrites() throws Exception {
    nodes.getLast().crash();
    for (int i = 0; i < OperationRoutes.MAX_WAITING_FOR_QUORUM; i++) {
      var _ = send("/counter?r=all&timeout=60s");
    }
    await()
        .atMost(Duration.ofSeconds(50))
        .until(() -> nodes.getFirst().pendingQuorums() == OperationRoutes.MAX_WAITING_FOR_QUORUM);

    json(send("/increment?w=all"), 503);
    assertThat(value("/increment")).isEqualTo(1);
  }

  @Test
  void clientsThatHaveGoneFreeTheirPlaces() throws Exception {
    nodes.getLast().crash();
    var node = nodes.getFirst();
    var sockets = new ArrayList<Socket>();
    for (int i = 0; i < 2 * OperationRoutes.CROWDED; i++) {
      sockets.add(new Socket(api.url().getHost(), api.url().getPort()));
      var request = "GET /counter?r=all&timeout=60s HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
      sockets.getLast().getOutputStream().write(request.getBytes(UTF_8));
    }
    await().atMost(Duration.ofSeconds(25)).until(() -> node.pendingQuorums() == sockets.size());

    for (var socket : sockets) {
      socket.close();
    }

    await()
        .atMost(Duration.ofSeconds(25))
        .until(() -> node.pendingQuorums() <= OperationRoutes.CROWDED);
    assertThat(metrics()).contains("hearsay_quorum_replicas 3");
  }

  @ParameterizedTest
  @CsvSource({
    "/increment?w=0, w",
    "/increment?w=4, w",
    "/increment?w=linearizable, w",
    "/increment?r=2, r",
    "/counter?r=4, r",
    "/counter?r=most, r",
    "/increment?w=2&timeout=2, timeout",
    "/increment?w=2&timeout=0s, timeout",
    "/increment?w=2&timeout=1.500ms, timeout",
    "/counter?r=2&timeout=61s, timeout"
  })
  void anInvalidParameterChangesNothing(String path, String field) throws Exception {
    assertThat(json(send(path), 400).path("field").asString()).isEqualTo(field);
    assertThat(value("/counter")).isZero();
  }

  @Test
  void onlyLevelOneWorksWithoutReplicas() throws Exception {
    nodes.getFirst().setReplicas(List.of());

    json(send("/increment?w=majority"), 400);
    json(send("/counter?r=all"), 400);
    assertThat(value("/increment?w=1")).isEqualTo(1);
    assertThat(value("/counter?r=1")).isEqualTo(1);
  }

  private List<String> metrics() {
    return send("/metrics").join().body().lines().toList();
  }

  private int value(String path) throws Exception {
    return json(send(path), 200).path("value").asInt();
  }

  private static JsonNode json(CompletableFuture<HttpResponse<String>> request, int expectedStatus)
      throws Exception {
    var response = request.join();
    assertThat(response.statusCode()).as(response.body()).isEqualTo(expectedStatus);
    return Json.parse(response.body().getBytes(UTF_8));
  }

  private CompletableFuture<HttpResponse<String>> send(String path) {
    var method = path.startsWith("/increment") || path.startsWith("/decrement") ? "POST" : "GET";
    var request = HttpRequest.newBuilder(api.url().resolve(path)).method(method, noBody()).build();
    return client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
  }
}
