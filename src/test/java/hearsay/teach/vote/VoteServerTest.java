package hearsay.teach.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.net.http.RawClient;
import hearsay.engine.net.http.RawClient.RawResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VoteServerTest {
  private static final Pattern ROUND = Pattern.compile("\"round\":\"([0-9a-f]+)\"");
  private static final Ballot PAPER =
      new Ballot("de", "Was zeigt <b>n1</b>?", List.of("5", "8", "nichts"));

  private VoteServer server;

  @BeforeEach
  void start() throws IOException {
    server = VoteServer.start(InetAddress.getLoopbackAddress(), PAPER);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private RawResponse send(InetAddress from, String request) throws IOException {
    try (var client = new RawClient(server.url(), from)) {
      return client.send(request).response();
    }
  }

  private RawResponse get(String path, String... headers) throws IOException {
    return send(null, "GET " + path + " HTTP/1.1\r\n" + headers(headers) + "\r\n");
  }

  private String headers(String... more) {
    var host = "Host: " + server.url().getAuthority();
    return String.join("\r\n", more.length == 0 ? new String[] {host} : more) + "\r\n";
  }

  private RawResponse post(InetAddress from, String body, String... headers) throws IOException {
    var length = "Content-Length: " + body.length() + "\r\n\r\n";
    return send(from, "POST /vote HTTP/1.1\r\n" + headers(headers) + length + body);
  }

  private String round() throws IOException {
    var round = ROUND.matcher(get("/round").body());
    assertThat(round.find()).isTrue();
    return round.group(1);
  }

  private static String vote(String round, int phone, int option) {
    return "{\"round\":\"%s\",\"phone\":\"%032x\",\"option\":%d}".formatted(round, phone, option);
  }

  /// Every phone of a full lecture hall has an address of its own.
  private static InetAddress address(int phone) throws IOException {
    return InetAddress.getByAddress(
        new byte[] {127, 1, (byte) (phone / 250), (byte) (phone % 250 + 1)});
  }

  private static boolean hasManyAddresses() {
    try (var other = new ServerSocket(0, 1, address(1))) {
      return other.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  @Tag("long")
  void fiveHundredPhonesVoteAtOnceAndNoneMore()
      throws IOException, InterruptedException, ExecutionException {
    assumeTrue(hasManyAddresses(), "this system has one loopback address, and phones have many");
    var round = round();
    var phones = new ArrayList<Callable<Integer>>();
    for (var i = 0; i < BallotBox.MAX_PHONES; i++) {
      var phone = i;
      phones.add(() -> post(address(phone), vote(round, phone, phone % 3)).status());
    }

    try (var all = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var answer : all.invokeAll(phones)) {
        assertThat(answer.get()).isEqualTo(204);
      }
    }

    assertThat(server.votes()).containsExactly(167, 167, 166);
    assertThat(post(address(500), vote(round, 500, 0)).status()).isEqualTo(503);
    assertThat(post(address(7), vote(round, 7, 0)).status()).as("may still change").isEqualTo(204);
    assertThat(server.votes()).containsExactly(168, 166, 166);
  }

  @Test
  void aPhoneHasOneVoteWhichItMayChangeUntilTheRoundIsClosed() throws IOException {
    var round = round();

    assertThat(post(null, vote(round, 1, 0)).status()).isEqualTo(204);
    assertThat(post(null, vote(round, 1, 2)).status()).isEqualTo(204);
    assertThat(server.votes()).containsExactly(0, 0, 1);
    server.closeRound();

    assertThat(get("/round").body()).contains("\"isOpen\":false");
    assertThat(post(null, vote(round, 1, 1)).status()).isEqualTo(409);
    assertThat(post(null, vote(round, 2, 1)).status()).isEqualTo(409);
    assertThat(server.votes()).containsExactly(0, 0, 1);
  }

  @Test
  void aVoteThatComesLateDoesNotCountInTheNextRound() throws IOException {
    var first = round();
    server.open(PAPER);

    assertThat(post(null, vote(first, 1, 0)).status()).isEqualTo(409);
    assertThat(post(null, vote(round(), 1, 0)).status()).isEqualTo(204);
    assertThat(server.votes()).containsExactly(1, 0, 0);
  }

  @Test
  void whoInventsPhonesGetsAFewVotesOnly() throws IOException {
    var round = round();

    for (var phone = 0; phone < 20; phone++) {
      var isTaken = phone < BallotBox.MAX_PHONES_PER_ADDRESS;
      assertThat(post(null, vote(round, phone, 0)).status()).isEqualTo(isTaken ? 204 : 403);
    }

    assertThat(server.votes()).containsExactly(BallotBox.MAX_PHONES_PER_ADDRESS, 0, 0);
    assertThat(server.refused()).isEqualTo(20 - BallotBox.MAX_PHONES_PER_ADDRESS);
  }

  @Test
  void whoAsksTooOftenHasToWait() throws IOException {
    var refused = 0;
    for (var i = 0; refused == 0 && i < 100_000; i++) {
      refused = get("/round").status() == 429 ? 1 : 0;
    }

    assertThat(refused).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/page.html",
        "/../page.html",
        "/%2e%2e/%2e%2e/etc/passwd",
        "/counter",
        "/peers",
        "/metrics",
        "/health",
        "/<script>alert(1)</script>",
        "http://127.0.0.1:1/other"
      })
  void nothingElseIsServedAndNothingIsSaidBack(String path) throws IOException {
    var answer = get(path);

    var leavesRoot = path.startsWith("/..") || path.startsWith("/%2e%2e");
    assertThat(answer.status()).isEqualTo(leavesRoot ? 400 : 404);
    assertThat(answer.body())
        .startsWith("{\"error\":")
        .isEqualTo(get(leavesRoot ? "/../other" : "/another-unknown-path").body());
  }

  @ParameterizedTest
  @CsvSource({
    "Host: evil.example, Origin: http://evil.example, 403",
    "Host: 127.0.0.1:8000, Origin: http://evil.example, 403",
    "Host: 127.0.0.1:8000, Origin: null, 403",
    "Host: 127.0.0.1:8000, Origin: http://127.0.0.1:9000, 403",
    "Host: 127.0.0.1:8000, Origin: http://127.0.0.1:8000, 204",
  })
  void onlyItsOwnPageVotes(String host, String origin, int status) throws IOException {
    assertThat(post(null, vote(round(), 1, 0), host, origin).status()).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{\"round\":\"ROUND\"}",
        "{\"round\":\"ROUND\",\"phone\":\"<script>\",\"option\":0}",
        "{\"round\":\"ROUND\",\"phone\":\"00000000000000000000000000000001\",\"option\":3}",
        "{\"round\":\"ROUND\",\"phone\":\"00000000000000000000000000000001\",\"option\":-1}",
        "{\"round\":\"ROUND\",\"phone\":\"00000000000000000000000000000001\"}"
      })
  void whatIsNoVoteCountsForNothing(String body) throws IOException {
    var answer = post(null, body.replace("ROUND", round()));

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.body()).doesNotContain("script");
    assertThat(server.votes()).containsExactly(0, 0, 0);
  }

  @Test
  void aLongBodyIsNotRead() throws IOException {
    assertThat(post(null, "x".repeat(10_000)).status()).isEqualTo(413);
  }

  @Test
  void thePageLoadsNothingFromElsewhere() throws IOException {
    var page = get("/");

    assertThat(page.headers())
        .anyMatch(header -> header.startsWith("Content-Security-Policy: default-src 'none'"));
    assertThat(page.body()).doesNotContain("http://", "https://", "<link", "<img");
  }

  @Test
  void theRoundIsDescribedInTheLessonsLanguage() throws IOException {
    assertThat(get("/round").body())
        .contains(
            "\"language\":\"de\"",
            "Was zeigt <b>n1</b>?",
            ResourceBundle.getBundle("hearsay.teach.vote.page", Locale.GERMAN).getString("full"));
  }

  @Test
  void afterTheVoteThePortIsClosed() {
    server.close();

    assertThatThrownBy(() -> get("/")).isInstanceOf(IOException.class);
  }
}
