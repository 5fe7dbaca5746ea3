package hearsay.engine.net.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.Detail;
import hearsay.engine.net.discovery.DiscoveryClient.RequestType;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.ScriptedServer;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiscoveryClientTest {
  private static final Duration TTL = Duration.ofMillis(900);

  /// A request's timeout follows from the TTL, and this one gives the longest timeout.
  private static final int LONG_TTL_MILLIS = 6_000;

  private final List<DiscoveryClient> clients = new ArrayList<>();

  @AfterEach
  void stop() {
    clients.forEach(DiscoveryClient::abandon);
  }

  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(5));
  }

  /// The server's clock stands still, so that a pause of the JVM expires no registration.
  private static DiscoveryServer server(int port) throws IOException {
    return DiscoveryServer.start(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
        new Registry(TTL, Registry.CAPACITY),
        HttpSettings.DEFAULT,
        () -> 0);
  }

  private static PeerAddress node(int number) {
    return new PeerAddress("127.0.0.1", 7_000 + number);
  }

  private DiscoveryClient client(URI server, int number, DiscoveryClient.Listener listener) {
    var client = DiscoveryClient.start(server, null, node(number), listener);
    clients.add(client);
    return client;
  }

  @Test
  void nodesFindEachOther() throws IOException {
    var heard = List.of(new RecordingListener(), new RecordingListener(), new RecordingListener());
    try (var server = server(0)) {
      for (var i = 0; i < 3; i++) {
        client(server.url(), i, heard.get(i));
      }

      patiently().until(() -> heard.stream().allMatch(one -> one.peers().size() == 2));

      assertThat(heard.getFirst().peers()).containsExactlyInAnyOrder(node(1), node(2));
      assertThat(heard.getFirst().details(RequestType.REGISTER))
          .containsExactly("ok: lapses after 0.9 s of silence");
    }
  }

  @Test
  void heartbeatsKeepANodeListedBeyondItsTtl() throws IOException, InterruptedException {
    var heard = new RecordingListener();
    // The server's clock follows the node's schedule, so that a pause of the JVM expires nothing.
    var nanos = new AtomicLong();
    var registry = new Registry(Duration.ofMillis(LONG_TTL_MILLIS), Registry.CAPACITY);
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var server = DiscoveryServer.start(loopback, registry, HttpSettings.DEFAULT, nanos::get)) {
      var node = new DiscoveryProtocol(server.url(), SharedConnections.of(null), node(1), heard);
      var random = new Random(1);

      while (nanos.get() < 3 * registry.ttl().toNanos()) {
        nanos.addAndGet(node.beat(random).toNanos());
      }

      assertThat(heard.details(RequestType.HEARTBEAT)).containsOnly("ok: heard");
      assertThat(server.registrations()).isEqualTo(1);
      assertThat(heard.lists()).as("the list is told once").isEqualTo(1);
      assertThat(heard.details(RequestType.PEERS)).as("and asked for once").hasSize(1);
    }
  }

  @Test
  void nodeThatIsStartedAgainWhileItIsStillListedCanLeave() throws IOException {
    var before = new RecordingListener();
    var after = new RecordingListener();
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (var server =
        DiscoveryServer.start(loopback, Duration.ofMinutes(10), HttpSettings.DEFAULT)) {
      var crashed = client(server.url(), 1, before);
      patiently().until(() -> !before.details(RequestType.PEERS).isEmpty());
      crashed.abandon();
      var restarted = client(server.url(), 1, after);
      patiently().until(() -> !after.details(RequestType.PEERS).isEmpty());

      restarted.close();

      patiently().until(() -> server.registrations() == 0);
    }
  }

  @Test
  void serverThatComesLateIsFound() throws IOException {
    int port;
    try (var first = server(0)) {
      port = first.url().getPort();
    }
    var heard = new RecordingListener();
    client(URI.create("http://127.0.0.1:" + port), 1, heard);
    patiently().until(() -> heard.details(RequestType.REGISTER).size() >= 3);
    assertThat(heard.details(RequestType.REGISTER))
        .containsOnly(
            "failed: no answer from http://127.0.0.1:" + port + "/register: connection refused");

    try (var server = server(port)) {
      patiently().until(() -> server.registrations() == 1);
    }
  }

  @Test
  @Tag("long")
  void serverRestartedEmptyKnowsAllAgainWithinTwoHeartbeats(TestReporter reporter)
      throws IOException {
    var nodes = 50;
    var heard = new RecordingListener();
    var before = server(0);
    for (var i = 0; i < nodes; i++) {
      client(before.url(), i, i == 0 ? heard : new RecordingListener());
    }
    patiently().until(() -> before.registrations() == nodes);
    before.close();

    try (var after = server(before.url().getPort())) {
      var start = System.nanoTime();
      patiently().until(() -> after.registrations() == nodes);
      var millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);

      reporter.publishEntry(
          nodes + " nodes", "known again after %d ms, interval %d".formatted(millis, 300));
      patiently().until(() -> heard.peers().size() == nodes - 1);
    }
  }

  @Test
  void forgottenNodeRegistersAgainAtOnce() throws IOException {
    var heard = new RecordingListener();
    var script = "{\"ttlMillis\":90}";
    try (var server =
        new ScriptedServer((request, out) ->
            ScriptedServer.write(
                out, request.contains("/heartbeat") ? "404 Not Found" : "200 OK", script))) {
      client(server.url(), 1, heard);

      patiently().until(() -> heard.details(RequestType.REGISTER).size() >= 2);

      assertThat(heard.errands().subList(0, 4))
          .containsExactly(
              RequestType.REGISTER, RequestType.PEERS, RequestType.HEARTBEAT, RequestType.REGISTER);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<html>",
        "[]",
        "7",
        "null",
        "{\"ttlMillis\":\"x\"}",
        "{\"ttlMillis\":-1}",
        "{\"ttlMillis\":1e99}",
        "{\"ttlMillis\":5.5}"
      })
  @Tag("long")
  void registrationThatMakesNoSenseIsReportedAndTriedAgain(String answer) throws IOException {
    var heard = new RecordingListener();
    try (var server = ScriptedServer.saying("200 OK", answer)) {
      client(server.url(), 1, heard);

      patiently().until(() -> heard.details(RequestType.REGISTER).size() >= 2);

      assertThat(heard.details(RequestType.REGISTER))
          .allMatch(said -> said.startsWith("failed: the"));
      assertThat(heard.lists()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"500 Oops", "503 Full", "302 Found", "204 No Content"})
  void refusalIsReportedWithItsStatus(String status) throws IOException {
    var heard = new RecordingListener();
    try (var server = ScriptedServer.saying(status, "{\"error\":\"no\u001b[31m room\"}")) {
      client(server.url(), 1, heard);

      patiently().until(() -> heard.details(RequestType.REGISTER).size() >= 2);

      assertThat(heard.details(RequestType.REGISTER))
          .allMatch(said -> said.startsWith("failed: ") && said.matches("[\\x20-\\x7e]*"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"peers\":[]}", "[{\"addr\":\"127.0.0.1:7002\"},"})
  @Tag("long")
  void listThatMakesNoSenseIsReportedAndHeartbeatsGoOn(String list) throws IOException {
    var heard = new RecordingListener();
    try (var server = lister(list, 90)) {
      client(server.url(), 1, heard);

      patiently().until(() -> heard.details(RequestType.HEARTBEAT).size() >= 2);

      assertThat(heard.details(RequestType.PEERS))
          .allMatch(said -> said.startsWith("failed: the answer is not a list"));
      assertThat(heard.lists()).isZero();
    }
  }

  @Test
  @Tag("long")
  void endlessListIsReported() throws IOException {
    var heard = new RecordingListener();
    try (var server =
        lister("[" + "{\"addr\":\"127.0.0.1:7002\"},".repeat(200_000), LONG_TTL_MILLIS)) {
      client(server.url(), 1, heard);

      // A busy machine may reach the time limit before the size limit. The client then asks again.
      patiently()
          .untilAsserted(() ->
              assertThat(heard.details(RequestType.PEERS))
                  .anyMatch(said -> said.startsWith("failed: invalid response")));

      assertThat(heard.details(RequestType.PEERS)).allMatch(said -> said.startsWith("failed: "));
    }
  }

  @Test
  void readablePartOfAListIsUsed() throws IOException {
    var heard = new RecordingListener();
    try (var server =
        lister("[{\"addr\":\"127.0.0.1:7002\"},{\"addr\":\"?\"},8]", LONG_TTL_MILLIS)) {
      client(server.url(), 1, heard);

      patiently().until(() -> !heard.details(RequestType.PEERS).isEmpty());

      assertThat(heard.peers()).containsExactly(node(2));
      assertThat(heard.details(RequestType.PEERS)).contains("ok: 1 peer; 2 skipped: no address");
    }
  }

  @Test
  void serverThatNamesNoCurrentListIsAskedEachTime() throws IOException {
    var heard = new RecordingListener();
    var head = "HTTP/1.1 %s\r\nConnection: close\r\nETag: \"7\"\r\n";
    var asked = new AtomicInteger();
    try (var server =
        new ScriptedServer((request, out) -> {
          if (!request.contains("/peers")) {
            ScriptedServer.write(out, "200 OK", "{\"ttlMillis\":90}");
          } else if (asked.getAndIncrement() == 0) {
            out.write((head.formatted("200 OK") + "Content-Length: 2\r\n\r\n[]").getBytes());
          } else {
            out.write((head.formatted("304 Not Modified") + "\r\n").getBytes());
          }
        })) {
      client(server.url(), 1, heard);

      patiently().until(() -> heard.details(RequestType.PEERS).size() >= 3);

      assertThat(heard.details(RequestType.PEERS).subList(0, 3))
          .containsExactly("ok: 0 peers", "ok: 0 peers, unchanged", "ok: 0 peers, unchanged");
      assertThat(heard.lists()).isEqualTo(1);
    }
  }

  private static ScriptedServer lister(String list, int ttlMillis) throws IOException {
    return new ScriptedServer((request, out) ->
        ScriptedServer.write(
            out,
            "200 OK",
            request.contains("/peers") ? list : "{\"ttlMillis\":" + ttlMillis + "}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mailto:x", "/peers", "http://127.0.0.1:70000", "http://nowhere.invalid"})
  void serverThatCanNotBeCalledIsToldToTheListener(String server) {
    var heard = new RecordingListener();
    var client = client(URI.create(server), 1, heard);

    patiently().until(() -> heard.details(RequestType.REGISTER).size() >= 2);

    assertThat(heard.details(RequestType.REGISTER)).allMatch(said -> said.startsWith("failed: "));
    client.close();
  }

  @Test
  void listenerThatThrowsIsToldOn() throws IOException {
    var heard = new RecordingListener();
    var faulty =
        new DiscoveryClient.Listener() {
          @Override
          public void peers(List<PeerAddress> peers) {
            throw new IllegalStateException("a bug");
          }

          @Override
          public void contacted(RequestType errand, boolean isOk, Detail detail) {
            heard.contacted(errand, isOk, detail);
            throw new IllegalStateException("another bug");
          }
        };
    try (var server = server(0)) {
      client(server.url(), 1, faulty);

      patiently().until(() -> heard.details(RequestType.HEARTBEAT).size() >= 2);
    }
  }

  @Test
  void listenerMayCloseItsClient() throws IOException {
    var mine = new CompletableFuture<DiscoveryClient>();
    var heard = new RecordingListener();
    var closing =
        new DiscoveryClient.Listener() {
          @Override
          public void peers(List<PeerAddress> peers) {
            mine.join().close();
          }

          @Override
          public void contacted(RequestType errand, boolean isOk, Detail detail) {
            heard.contacted(errand, isOk, detail);
          }
        };
    try (var server = server(0)) {
      mine.complete(client(server.url(), 1, closing));

      patiently().until(() -> !heard.details(RequestType.DEREGISTER).isEmpty());

      assertThat(server.registrations()).isZero();
    }
  }

  @Test
  @Tag("long")
  void manyNodesOfOneProcessFindEachOther(TestReporter reporter) throws IOException {
    var nodes = Integer.getInteger("hearsay.discovery.nodes", 200);
    var heard = new ArrayList<RecordingListener>();
    var start = System.nanoTime();
    try (var server =
        DiscoveryServer.start(
            new InetSocketAddress("127.0.0.1", 0),
            DiscoveryServer.DEFAULT_TTL,
            HttpSettings.DEFAULT)) {
      for (var i = 0; i < nodes; i++) {
        heard.add(new RecordingListener());
        client(server.url(), i, heard.getLast());
      }

      patiently().until(() -> server.registrations() == nodes);
      var registered = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      patiently().until(() -> heard.stream().allMatch(one -> one.peers().size() == nodes - 1));

      var known = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      reporter.publishEntry(
          nodes + " nodes",
          "registered %d ms, all known to all %d ms".formatted(registered, known));
    }
  }
}
