package hearsay.engine.net.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.net.discovery.DiscoveryClient.RequestType;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.http.ScriptedServer;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How a node leaves the discovery server's list.
class DiscoveryFarewellTest {
  private final CompletableFuture<String> registration = new CompletableFuture<>();

  /// Hears a registration and never answers it.
  private ScriptedServer unanswering(ScriptedServer.Script goodbye) throws IOException {
    return new ScriptedServer((request, out) -> {
      if (request.contains("/register")) {
        registration.complete(request);
        new CountDownLatch(1).await();
      }
      goodbye.answer(request, out);
    });
  }

  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(5));
  }

  private static DiscoveryServer server() throws IOException {
    return DiscoveryServer.start(
        new InetSocketAddress("127.0.0.1", 0), Duration.ofMillis(900), HttpSettings.DEFAULT);
  }

  private static DiscoveryClient start(URI server, DiscoveryClient.Listener listener) {
    return DiscoveryClient.start(server, null, new PeerAddress("127.0.0.1", 7_001), listener);
  }

  @Test
  void closingDeregisters() throws IOException {
    var heard = new RecordingListener();
    try (var server = server()) {
      var client = start(server.url(), heard);
      patiently().until(() -> server.registrations() == 1);

      client.close();

      patiently().until(() -> !heard.details(RequestType.DEREGISTER).isEmpty());
      assertThat(heard.details(RequestType.DEREGISTER)).containsExactly("ok: deregistered");
      assertThat(server.registrations()).isZero();
      client.close();
    }
  }

  @Test
  void whoClosesBeforeItsRegistrationIsAnsweredTakesItselfOffTheListAllTheSame() throws Exception {
    var goodbye = new CompletableFuture<String>();
    try (var server = unanswering((request, _) -> goodbye.complete(request))) {
      var client = start(server.url(), new RecordingListener());
      var registered = registration.get(60, TimeUnit.SECONDS);

      client.close();

      assertThat(registered).containsPattern("\"token\":\"[0-9a-f]{16}\"");
      assertThat(goodbye.get(60, TimeUnit.SECONDS))
          .contains("/deregister")
          .endsWith(registered.substring(registered.indexOf('\n')));
    }
  }

  @Test
  void aGoodbyeWhoseConnectionBreaksIsSaidOnceMore() throws Exception {
    var goodbyes = new AtomicInteger();
    try (var server =
        unanswering((_, out) -> {
          goodbyes.incrementAndGet();
          out.close();
        })) {
      var client = start(server.url(), new RecordingListener());
      registration.get(60, TimeUnit.SECONDS);

      client.close();

      patiently().until(() -> goodbyes.get() == 2);
    }
  }

  @Test
  @Tag("long")
  void abandoningLetsTheRegistrationLapse() throws IOException {
    var heard = new RecordingListener();
    try (var server = server()) {
      var client = start(server.url(), heard);
      patiently().until(() -> server.registrations() == 1);

      client.abandon();
      client.close();

      assertThat(server.registrations()).as("not yet").isEqualTo(1);
      patiently().until(() -> server.registrations() == 0);
      assertThat(heard.details(RequestType.DEREGISTER)).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void closingDoesNotWaitLongForASilentServer() throws Exception {
    var never = new CountDownLatch(1);
    var asked = new CountDownLatch(1);
    try (var server =
        new ScriptedServer((request, out) -> {
          asked.countDown();
          never.await();
        })) {
      var client = start(server.url(), new RecordingListener());
      asked.await();

      var closing = Thread.ofVirtual().start(client::close);

      assertThat(closing.join(Duration.ofSeconds(20))).isTrue();
    }
  }
}
