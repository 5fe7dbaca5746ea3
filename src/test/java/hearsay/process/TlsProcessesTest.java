package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.HttpCaller;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TestAuthority;
import hearsay.engine.net.tls.TlsFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes and their discovery server as processes that know each other by certificates.
@Tag("long")
class TlsProcessesTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String TOKEN = "a-token-that-nobody-may-see";

  private final Children children = new Children();
  private final ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor();
  @TempDir private Path directory;

  @AfterEach
  void killAll() {
    children.close();
    tasks.shutdownNow();
  }

  /// What a command is told of its identity.
  static List<String> options(TlsFiles files) {
    return List.of(
        "--tls-cert",
        files.certificate().toString(),
        "--tls-key",
        files.key().toString(),
        "--tls-ca",
        files.authority().toString());
  }

  private static String[] options(TlsFiles files, String... more) {
    return Stream.concat(Stream.of(more), options(files).stream()).toArray(String[]::new);
  }

  private Child node(String name, URI discovery, TlsFiles files) throws IOException {
    var token = Files.writeString(directory.resolve("token"), TOKEN);
    return children.node(
        name,
        options(
            files,
            "--discovery",
            discovery.toString(),
            "--token-file",
            token.toString(),
            "--data-dir",
            directory.resolve(name).toString()));
  }

  private String ask(HttpCaller caller, Call call) throws InterruptedException {
    var answer =
        caller.send(call.withHeader("Authorization", "Bearer " + TOKEN).withTimeout(LIMIT));
    assertThat(answer).isInstanceOf(CallResult.Received.class);
    return new String(((CallResult.Received) answer).body(), StandardCharsets.UTF_8);
  }

  @Test
  void membersFindAndHearEachOtherAStrangerChangesNothingAndNoSecretIsSaid() throws Exception {
    var authority = new TestAuthority(directory);
    var files = List.of(authority.files("a"), authority.files("b"), authority.files("c"));
    var discovery = children.discovery(options(files.getLast()).toArray(String[]::new)).discovery();
    var a = node("a", discovery, files.get(0));
    var b = node("b", discovery, files.get(1));
    var caller = new HttpCaller(tasks, Identity.open(files.getLast()));

    assertThat(ask(caller, Call.post(a.api().resolve("/increment?by=7"), null))).contains("\"a\"");
    await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(ask(caller, Call.get(b.api().resolve("/counter")))).contains("\"value\":7"));

    var others = new TestAuthority(directory).files("a");
    var stranger = children.node("stranger", options(others, "--peers", a.address()));
    a.awaitLine(line -> line.contains("TLS_BY_PEER"));
    stranger.awaitLine(line -> line.contains("untrusted CA"));
    assertThat(ask(caller, Call.get(a.api().resolve("/metrics"))))
        .contains("hearsay_tls_refusals_total{reason=\"by_peer\"}")
        .doesNotContain("hearsay_tls_refusals_total{reason=\"by_peer\"} 0");

    var said = new StringBuilder();
    for (var child : List.of(a, b, stranger)) {
      assertThat(child.terminate()).isZero();
      said.append(child.lines());
    }
    for (var name : List.of("a", "b")) {
      try (var logs = Files.list(directory.resolve(name))) {
        for (var log : logs.filter(Files::isRegularFile).toList()) {
          said.append(Files.readString(log, StandardCharsets.ISO_8859_1));
        }
      }
    }
    assertThat(said).contains("listens on").doesNotContain(TOKEN);
    for (var line : Files.readAllLines(files.getFirst().key())) {
      assertThat(said).doesNotContain(line);
    }
  }

  @Test
  void aNodeWhoseCertificateIsForAnotherHostSaysSoItself() throws Exception {
    var files = new TestAuthority(directory).files("a");

    var node = children.node("misnamed", options(files, "--advertise", "192.0.2.7:7001"));

    node.awaitLine(line -> line.contains("its certificate is valid for a, not for 192.0.2.7"));
  }
}
