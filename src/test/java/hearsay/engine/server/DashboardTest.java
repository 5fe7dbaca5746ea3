package hearsay.engine.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.Rule;
import hearsay.engine.net.http.Json;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What we give operators to watch nodes with asks for figures that nodes have.
class DashboardTest {
  private static final Path DEPLOY = Path.of("src", "deploy");
  private static final Path ALERTS = DEPLOY.resolve("prometheus/alerts.yaml");
  private static final String HOST = "127.0.0.1";
  private static final Pattern METRIC = Pattern.compile("hearsay_\\w+");

  private final List<StandaloneNode> nodes = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void close() {
    nodes.forEach(StandaloneNode::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"prometheus/alerts.yaml", "grafana/hearsay.json"})
  void eachFigureThatIsAskedForIsOneThatNodesExport(String file) throws Exception {
    var text = Files.readString(DEPLOY.resolve(file));
    var node = start(List.of(), directory);
    node.runner().operate(1, 0).join();

    var exported = names(metrics(node).replaceAll("(?m)^#.*|\\{.*", ""));

    assertThat(names(text)).isNotEmpty().isSubsetOf(exported);
  }

  @Test
  void theDashboardIsJsonAndEachOfItsPanelsAsksForSomething() throws Exception {
    var dashboard = Json.parse(Files.readAllBytes(DEPLOY.resolve("grafana/hearsay.json")));

    assertThat(dashboard.path("panels"))
        .isNotEmpty()
        .allSatisfy(panel -> assertThat(names(panel.path("targets").toString())).isNotEmpty());
  }

  @Test
  void prometheusTakesTheRules() throws Exception {
    Process promtool;
    try {
      promtool =
          new ProcessBuilder("promtool", "check", "rules", ALERTS.toString())
              .redirectErrorStream(true)
              .start();
    } catch (IOException e) {
      assumeTrue(false, "no promtool here: " + e.getMessage());
      return;
    }
    var said = new String(promtool.getInputStream().readAllBytes());

    assertThat(promtool.waitFor()).as(said).isZero();
    assertThat(said).contains("3 rules found");
  }

  @Test
  @Tag("long")
  void whoHasAllThatAPeerHadIsNotBehindAndWhoHearsNobodyIs() throws Exception {
    var one = start(List.of(), null);
    var other = start(List.of(one.runner().settings().address()), null);
    var lost = start(List.of(PeerAddress.parse(HOST + ":1")), null);
    one.runner().operate(1, 0).join();

    await()
        .untilAsserted(() -> {
          assertThat(lag(lost)).isGreaterThan(3);
          assertThat(lag(other)).isLessThan(lag(lost) - 1);
        });
    assertThat(metrics(other))
        .contains(
            "hearsay_peer_lag_seconds{peer=\"%s\"}".formatted(one.runner().settings().address()))
        .doesNotContain("hearsay_rounds_total 0\n");
  }

  private static double lag(StandaloneNode node) throws IOException {
    var line =
        metrics(node).lines().filter(some -> some.startsWith("hearsay_lag_seconds ")).findFirst();
    return Double.parseDouble(line.orElseThrow().split(" ")[1]);
  }

  private static Set<String> names(String text) {
    var names = new TreeSet<String>();
    METRIC.matcher(text).results().forEach(match -> names.add(match.group()));
    return names;
  }

  private static String metrics(StandaloneNode node) throws IOException {
    try (var answer =
        node.url()
            .map(URI::toString)
            .map(url -> URI.create(url + "/metrics"))
            .orElseThrow()
            .toURL()
            .openStream()) {
      return new String(answer.readAllBytes());
    }
  }

  private StandaloneNode start(List<PeerAddress> peers, @Nullable Path log) throws IOException {
    var settings =
        new StandaloneSettings(
            "n" + nodes.size(),
            HOST,
            0,
            HOST,
            0,
            "",
            Rule.PN,
            NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS,
            NodeSettings.DEFAULT_FANOUT,
            NodeSettings.DEFAULT_MAX_SYNC_PEERS,
            null,
            peers,
            null,
            null,
            new InetSocketAddress(HOST, 0),
            Set.of(),
            null,
            log,
            false,
            InjectedBug.NONE);
    var node = StandaloneNode.start(settings, line -> {});
    nodes.add(node);
    return node;
  }
}
