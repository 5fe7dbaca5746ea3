package hearsay.engine.net.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.Texts;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who is answered, and who is not.
class HttpsTest {
  private static final String TOKEN = "0123456789abcdef0123";

  private final ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor();
  @TempDir private Path directory;
  private TestAuthority authority;
  private @Nullable HttpService service;

  @BeforeEach
  void makeAnAuthority() throws IOException {
    authority = new TestAuthority(directory);
  }

  @AfterEach
  void stop() {
    if (service != null) {
      service.close();
    }
    tasks.shutdownNow();
  }

  private URI serve(AccessPolicy access) throws IOException {
    var routes =
        List.of(
            Route.get("/hello", request -> Response.ok(Json.object().put("hello", "world"))),
            Route.get("/health", request -> Response.ok(Json.object().put("status", "ok"))));
    var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var settings = HttpSettings.DEFAULT.withAccess(access);
    service = HttpService.start(anyPort, routes, settings, tasks);
    return service.url();
  }

  private BearerToken token(String text) throws IOException {
    return BearerToken.read(Files.writeString(directory.resolve("token"), text));
  }

  /// With time for a machine that encrypts for the first time.
  private static Call call(URI target) {
    return Call.get(target).withTimeout(Duration.ofSeconds(20));
  }

  private static int status(CallResult answer) {
    assertThat(answer).isInstanceOf(CallResult.Received.class);
    return ((CallResult.Received) answer).status();
  }

  @Test
  void membersCallEachOther() throws Exception {
    var url = serve(new AccessPolicy(authority.identity("a"), null));
    var caller = new HttpCaller(tasks, authority.identity("b"));

    assertThat(url).hasScheme("https");
    for (var i = 0; i < 3; i++) {
      assertThat(status(caller.send(call(url.resolve("/hello"))))).isEqualTo(200);
    }
  }

  @Test
  @Tag("long")
  void aCallerGoesOnWithANewCertificateAndANewAuthority() throws Exception {
    var served = authority.files("a");
    var called = authority.files("b");
    var url = serve(new AccessPolicy(Identity.open(served), null));
    var caller = new HttpCaller(tasks, Identity.open(called));
    assertThat(status(caller.send(call(url.resolve("/hello"))))).isEqualTo(200);

    var next = new TestAuthority(directory);
    TestAuthority.replace(served, next.files("a"));
    TestAuthority.replace(called, next.files("b"));

    await()
        .untilAsserted(() -> {
          var fresh = new HttpCaller(tasks, next.identity("c"));
          assertThat(status(fresh.send(call(url.resolve("/hello"))))).isEqualTo(200);
          assertThat(status(caller.send(call(url.resolve("/hello"))))).isEqualTo(200);
        });
  }

  @Test
  void aServerOfAnotherAuthorityIsNotBelieved() throws Exception {
    var url = serve(new AccessPolicy(new TestAuthority(directory).identity("a"), null));

    assertThat(new HttpCaller(tasks, authority.identity("b")).send(call(url)))
        .isInstanceOfSatisfying(
            CallResult.Failed.class,
            failure -> assertThat(failure.reason()).contains("untrusted CA"));
  }

  @Test
  void whoShowsNoCertificateLearnsOnlyWhetherTheServiceIsWell() throws Exception {
    var url = serve(new AccessPolicy(authority.identity("a"), null));

    assertThat(anonymously(url, "/health")).startsWith("HTTP/1.1 200").contains("\"ok\"");
    assertThat(anonymously(url, "/hello")).startsWith("HTTP/1.1 403").contains("certificate");
    assertThat(anonymously(url, "/nowhere")).startsWith("HTTP/1.1 403");
  }

  /// As `curl -k` asks.
  private static String anonymously(URI url, String path) throws Exception {
    var context = SSLContext.getInstance("TLSv1.3");
    context.init(null, new TrustManager[] {new Credulous()}, new SecureRandom());
    try (var socket = context.getSocketFactory().createSocket("127.0.0.1", url.getPort())) {
      var request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static final class Credulous implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String how) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String how) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  @Test
  void whoCallsInTheClearIsToldToEncrypt() throws Exception {
    var url = serve(new AccessPolicy(authority.identity("a"), null));
    var open = URI.create("http://127.0.0.1:" + url.getPort() + "/health");

    var answer = new HttpCaller(tasks).send(Call.get(open));

    assertThat(status(answer)).isEqualTo(400);
    assertThat(((CallResult.Received) answer).json().path("error").stringValue()).contains("HTTPS");
  }

  @Test
  void httpsIsNotCalledWithoutACertificateOfOnesOwn() throws Exception {
    assertThat(new HttpCaller(tasks).send(Call.get(URI.create("https://127.0.0.1:1"))))
        .isInstanceOfSatisfying(
            CallResult.Failed.class,
            failure -> assertThat(failure.reason()).contains("--tls-cert"));
  }

  @Test
  void theTokenOpensAllAndHealthNeedsNone() throws Exception {
    var url = serve(new AccessPolicy(null, token(TOKEN + "\n")));
    var caller = new HttpCaller(tasks);
    var call = call(url.resolve("/hello"));

    assertThat(status(caller.send(call.withHeader("Authorization", "Bearer " + TOKEN))))
        .isEqualTo(200);
    assertThat(status(caller.send(call.withHeader("Authorization", "bearer  " + TOKEN))))
        .isEqualTo(200);
    assertThat(status(caller.send(call(url.resolve("/health"))))).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "Bearer", "Bearer 0123456789abcdef012", "Basic " + TOKEN, TOKEN, "Bearer x"})
  void withoutTheTokenNothingIsAnsweredButThatItIsMissing(String authorization) throws Exception {
    var url = serve(new AccessPolicy(null, token(TOKEN)));
    var call = call(url.resolve("/hello")).withHeader("Authorization", authorization);

    var answer = (CallResult.Received) new HttpCaller(tasks).send(call);

    assertThat(answer.status()).isEqualTo(401);
    assertThat(answer.header("www-authenticate")).contains("Bearer");
    assertThat(answer.json().path("error").stringValue()).contains("token").doesNotContain(TOKEN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "short", "two words that are long enough", "0123456789abcdefé"})
  void aFileWithoutATokenIsNamedAndNotQuoted(String text) {
    assertThatThrownBy(() -> token(text))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(Texts.of(BearerToken.class).get("token.none", "token"))
        .message()
        .satisfies(message -> assertThat(text.isEmpty() || !message.contains(text)).isTrue());
  }
}
