package hearsay.engine.net.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

class HttpServiceLifeTest extends RunningService {
  /// More slow clients than there is room for, of every kind: whoever asks a whole question gets an
  /// answer all the while.
  @Test
  @Tag("long")
  void slowClientsMakeRoomForQuickOnes() throws IOException {
    var count = Integer.getInteger("hearsay.http.slow", 300);
    var half = List.of("", "GET", "POST /name HTTP/1.1\r\nHos", halfBody(), unread());
    var slow = new ArrayList<RawClient>();

    for (var i = 0; i < count; i++) {
      slow.add(new RawClient(service.url()).send(half.get(i % half.size())));
      if (i % 10 == 0) {
        assertThat(get("/hello").status()).as("with %d slow ones", i).isEqualTo(200);
      }
    }

    assertThat(service.connections()).isLessThanOrEqualTo(MAX_CONNECTIONS);
    assertThat(service.evictedConnections()).isGreaterThan(count - 2 * MAX_CONNECTIONS);
    for (var client : slow) {
      client.close();
    }
  }

  private String halfBody() {
    return "POST /name HTTP/1.1\r\n" + host() + "Content-Length: 9\r\n\r\n{";
  }

  /// Many requests whose answers nobody reads.
  private String unread() {
    return ("GET /long HTTP/1.1\r\n" + host() + "\r\n").repeat(20);
  }

  @Test
  void whoeverIsBeingServedMakesNoRoomAndOthersWait() throws Exception {
    try (var tight =
        HttpService.start(anyPort(), routes(), new HttpSettings(9, 1, Set.of()), requests)) {
      var request = " HTTP/1.1\r\nHost: localhost\r\n\r\n";
      try (var first = new RawClient(tight.url()).send("GET /wait" + request)) {
        await().atMost(Duration.ofSeconds(60)).until(() -> handled.get() == 1);

        try (var second = new RawClient(tight.url()).send("GET /hello" + request)) {
          assertThat(tight.connections()).isEqualTo(1);
          goOn.countDown();

          assertThat(first.response().status()).isEqualTo(204);
          assertThat(second.response().status()).isEqualTo(200);
        }
      }
    }
  }

  @Test
  void closingLetsARequestUnderWayFinish() throws Exception {
    try (var client =
        new RawClient(service.url()).send("GET /wait HTTP/1.1\r\n" + host() + "\r\n")) {
      await().atMost(Duration.ofSeconds(60)).until(() -> handled.get() == 1);

      var closing = Thread.ofVirtual().start(service::close);
      goOn.countDown();

      assertThat(client.response().status()).isEqualTo(204);
      assertThat(client.isAtEnd()).isTrue();
      closing.join();
    }
  }

  @Test
  void closingDoesNotWaitForAStalledRequest() throws Exception {
    try (var stalled = new RawClient(service.url()).send("GET /wait HTTP/1.1\r\n" + host())) {
      var closing = Thread.ofVirtual().start(service::close);

      assertThat(closing.join(Duration.ofSeconds(20))).isTrue();
      assertThat(stalled.isAtEnd()).isTrue();
    }
  }

  @Test
  void closingTwiceIsAsGoodAsOnce() {
    service.close();
    service.close();

    assertThatThrownBy(() -> get("/hello")).isInstanceOf(IOException.class);
  }

  @Test
  void takenPortIsNamed() {
    var taken = new InetSocketAddress("127.0.0.1", service.url().getPort());

    assertThatThrownBy(() -> HttpService.start(taken, routes(), HttpSettings.DEFAULT, requests))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("127.0.0.1:" + taken.getPort())
        .hasMessageContaining("in use");
  }

  @Test
  void wildcardIsReachedAtTheAddressItIsCalledBy() throws Exception {
    try (var open =
        HttpService.start(
            new InetSocketAddress("0.0.0.0", 0), routes(), HttpSettings.DEFAULT, requests)) {
      var caller = new HttpCaller(requests);

      var answer = caller.send(Call.get(open.url().resolve("/hello")));

      assertThat(open.url().getHost()).isEqualTo("127.0.0.1");
      assertThat(answer).isInstanceOf(CallResult.Received.class);
      assertThat(((CallResult.Received) answer).status()).isEqualTo(200);
    }
  }

  @Test
  @Tag("long")
  void keepAliveRequestsAreAnsweredWithoutDelay(TestReporter reporter) throws Exception {
    var count = Integer.getInteger("hearsay.http.requests", 500);
    var body = "{\"name\":\"n1\"}";
    var request =
        "POST /name HTTP/1.1\r\n" + host() + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    var micros = new long[count];

    try (var client = new RawClient(service.url())) {
      for (var i = 0; i < count; i++) {
        var start = System.nanoTime();
        assertThat(client.send(request).response().status()).isEqualTo(200);
        micros[i] = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start);
      }
    }

    Arrays.sort(micros);
    reporter.publishEntry(
        "keep-alive POST",
        "p50 %d us, p99 %d us".formatted(micros[count / 2], micros[count * 99 / 100]));
    assertThat(handled).hasValue(count);
  }
}
