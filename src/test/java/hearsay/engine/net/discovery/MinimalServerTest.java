package hearsay.engine.net.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.net.discovery.DiscoveryClient.RequestType;
import hearsay.engine.net.http.Json;
import hearsay.engine.net.http.ScriptedServer;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A discovery server that answers as the blog post's does. It gives no TTL, accepts the heartbeat
/// of a node that it does not list, and has no `/deregister`.
class MinimalServerTest {
  private static final PeerAddress SELF = new PeerAddress("127.0.0.1", 7001);
  private static final PeerAddress OTHER = new PeerAddress("127.0.0.1", 7002);

  private final Set<String> listed = ConcurrentHashMap.newKeySet();
  private final RecordingListener listener = new RecordingListener();
  private volatile String registerBody = "";
  private ScriptedServer server;
  private DiscoveryProtocol node;

  @BeforeEach
  void start() throws IOException {
    listed.add(OTHER.toString());
    server = new ScriptedServer(this::answer);
    node = new DiscoveryProtocol(server.url(), SharedConnections.of(null), SELF, listener);
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  private void answer(String request, OutputStream out) throws IOException {
    switch (request.substring(0, request.indexOf(" HTTP/"))) {
      case "POST /register" -> {
        var body = request.substring(request.indexOf('\n'));
        listed.add(Json.parse(body.getBytes(UTF_8)).get("addr").asString());
        ScriptedServer.write(out, "200 OK", registerBody);
      }
      case "POST /heartbeat" -> ScriptedServer.write(out, "200 OK", "");
      case "GET /peers" ->
          ScriptedServer.write(
              out,
              "200 OK",
              listed.stream()
                  .map("{\"addr\":\"%s\",\"LastSeen\":\"0001-01-01T00:00:00Z\"}"::formatted)
                  .collect(joining(",", "[", "]")));
      default -> ScriptedServer.write(out, "404 Not Found", "404 page not found\n");
    }
  }

  private Duration beat() throws InterruptedException {
    return node.beat(new SplittableRandom(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}"})
  void aNodeFindsItsPeersAndSendsHeartbeats(String body) throws InterruptedException {
    registerBody = body;

    var pause = beat();
    beat();

    assertThat(listener.peers()).containsExactly(OTHER);
    assertThat(listener.errands())
        .containsExactly(
            RequestType.REGISTER, RequestType.PEERS, RequestType.HEARTBEAT, RequestType.PEERS);
    assertThat(pause).isLessThanOrEqualTo(DiscoveryServer.DEFAULT_TTL.dividedBy(3));
  }

  @Test
  void aNodeRegistersAgainWhenTheListLacksIt() throws InterruptedException {
    beat();
    assertThat(listener.peers()).containsExactly(OTHER);
    listed.clear();

    beat();
    beat();

    assertThat(listed).containsExactly(SELF.toString());
  }
}
