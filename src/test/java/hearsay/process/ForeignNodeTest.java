package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.discovery.DiscoveryServer;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.CaseResult;
import hearsay.verify.conformance.CaseTopic;
import hearsay.verify.conformance.ConformanceSuite;
import hearsay.verify.conformance.NodeUnderTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The example nodes, each where its language is installed.
@Tag("long")
class ForeignNodeTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private final Children children = new Children();

  @TempDir private Path directory;

  /// How a language is asked for its version, and makes a program of a file, if it does that.
  private enum Language {
    PYTHON("pn_node.py", "python3 --version", "", "python3 SOURCE"),
    PYTHON_PART0("part0_node.py", "python3 --version", "", "python3 SOURCE"),
    JAVASCRIPT("pn_node.js", "node --version", "", "node SOURCE"),
    C("pn_node.c", "cc --version", "cc -O2 -o PROGRAM SOURCE", "PROGRAM"),
    RUST("pn_node.rs", "rustc --version", "rustc --edition 2021 -o PROGRAM SOURCE", "PROGRAM"),
    GO("pn_node.go", "go version", "go build -o PROGRAM SOURCE", "PROGRAM");

    private final String file;
    private final String version;
    private final String build;
    private final String run;

    Language(String file, String version, String build, String run) {
      this.file = file;
      this.version = version;
      this.build = build;
      this.run = run;
    }
  }

  @AfterEach
  void killAll() {
    children.close();
  }

  @Test
  void thePageOfPythonJoinsUnderThePart0Rule() throws Exception {
    joins("versioned", "part0_node.py", "%d at version ");
  }

  @Test
  void itsFullerSisterJoinsUnderThePnRule() throws Exception {
    joins("pn", "pn_node.py", "%d, received from ");
  }

  @ParameterizedTest
  @EnumSource
  @Sweep.Sample(every = 6)
  void eachExamplePassesTheSuite(Language language) throws Exception {
    assumeTrue(
        isDone(command(language, language.version)),
        "'%s' fails here: nobody runs %s".formatted(language.version, language.file));
    assertThat(language.build.isEmpty() || isDone(command(language, language.build))).isTrue();
    var loopback = new InetSocketAddress("127.0.0.1", 0);
    try (var discovery =
        DiscoveryServer.start(loopback, Duration.ofSeconds(5), HttpSettings.DEFAULT)) {
      var first = startAt(language, discovery.url(), "0");
      await().atMost(LIMIT).until(() -> !Api.listed(discovery.url()).isEmpty());
      var address = PeerAddress.parse(Api.listed(discovery.url()).getFirst());
      var running = new AtomicReference<>(first);

      var examination =
          ConformanceSuite.run(
              new NodeUnderTest(
                  address,
                  language == Language.PYTHON_PART0 ? Rule.VERSIONED : Rule.PN,
                  discovery.url(),
                  () -> {
                    running.get().kill();
                    var port = String.valueOf(address.port());
                    running.set(startAt(language, discovery.url(), port));
                  },
                  null,
                  PATIENCE),
              _ -> true);

      assertThat(examination.results())
          .as("%s", examination.lines(false))
          .hasSizeGreaterThan(50)
          .allMatch(judgement ->
              judgement.outcome() == CaseResult.Outcome.PASSED
                  || judgement.topic() == CaseTopic.OPTIONAL);
      assertThat(examination.json().path("mark").asString(""))
          .isEqualTo(language == Language.PYTHON_PART0 ? "" : "excellent");
    }
  }

  private Child startAt(Language language, URI discovery, String port) throws IOException {
    var command = command(language, language.run);
    command.addAll(List.of(discovery.toString(), port));
    return children.startOther(language.file, command);
  }

  private List<String> command(Language language, String template) {
    return Stream.of(template.split(" "))
        .map(word -> word.equals("SOURCE") ? "src/examples/" + language.file : word)
        .map(word -> word.equals("PROGRAM") ? directory.resolve("node").toString() : word)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  static boolean isTherePython() throws InterruptedException {
    return isDone(List.of("python3", "--version"));
  }

  private static boolean isDone(List<String> command) throws InterruptedException {
    try {
      return new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /// Operations of nodes and foreign node do not overlap, so that none is lost under either rule.
  private void joins(String rule, String file, String hears) throws Exception {
    assumeTrue(isTherePython(), "there is no python3 here to run the example");
    var discovery = children.discovery("--ttl", "5s").discovery();
    var n1 = children.node("n1", "--rule", rule, "--discovery", discovery.toString());
    var n2 = children.node("n2", "--rule", rule, "--discovery", discovery.toString());
    Api.increment(n1, 3);
    awaitValue(3, n1, n2);

    var foreign =
        children.startOther(
            "python", List.of("python3", "src/examples/" + file, discovery.toString()));

    awaitValue(4, n1, n2);
    assertThat(Api.listed(discovery)).hasSize(3);
    Api.increment(n2, 300);
    foreign.awaitLine(line -> line.startsWith(hears.formatted(304)));
    awaitValue(304, n1, n2);
    await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(Api.get(n1.api(), "/peers").findValuesAsString("state"))
                .as("%s", foreign.lines())
                .containsExactly("active", "active"));
  }

  private static void awaitValue(long value, Child... nodes) {
    for (var node : nodes) {
      await()
          .atMost(LIMIT)
          .untilAsserted(() -> assertThat(Api.value(node)).as(node.name()).isEqualTo(value));
    }
  }
}
