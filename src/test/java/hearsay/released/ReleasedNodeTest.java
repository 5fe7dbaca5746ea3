package hearsay.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.server.StandaloneNode;
import hearsay.engine.server.StandaloneSettings;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class ReleasedNodeTest {
  private static final String HOST = "127.0.0.1";

  @TempDir private Path data;

  static List<Path> dataDirectories() throws IOException {
    return Samples.endingWith(".zip");
  }

  @ParameterizedTest
  @MethodSource("dataDirectories")
  void aNodeRecoversItsCounterAndExportsTheReleasedMetrics(Path archive) throws Exception {
    var name = archive.getFileName().toString().replaceAll("data-|\\.zip", "");
    var expected = Samples.json(archive.resolveSibling("data-expected.json")).get(name);
    try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Files.copy(zip, data.resolve(entry.getName()));
      }
    }

    try (var node = start(name.startsWith("pn") ? Rule.PN : Rule.VERSIONED)) {
      assertThat(JsonMapper.shared().readTree(get(node, "/counter")))
          .isEqualTo(
              JsonMapper.shared().readTree(expected.toString().replace("part0", "versioned")));
      var metrics = get(node, "/metrics");
      assertThat(Files.readAllLines(archive.resolveSibling("metrics.txt")))
          .allMatch(metric -> metrics.contains("# TYPE " + metric + " "));
    }
  }

  @Test
  void theCommitCountersMatchTheHistogram() throws Exception {
    try (var node = start(Rule.PN)) {
      node.runner().operate(1, 0).join();
      node.runner().operate(1, 0).join();

      var metrics = new Properties();
      metrics.load(new StringReader(get(node, "/metrics")));

      assertThat(metrics)
          .containsEntry("hearsay_log_commits_total", "2")
          .containsEntry(
              "hearsay_log_commit_seconds_total",
              metrics.get("hearsay_log_commit_duration_seconds_sum"));
    }
  }

  private static String get(StandaloneNode node, String path) throws IOException {
    try (var in = node.url().orElseThrow().resolve(path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private StandaloneNode start(Rule rule) throws IOException {
    var settings =
        new StandaloneSettings(
            "a",
            HOST,
            0,
            HOST,
            0,
            "",
            rule,
            NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS,
            NodeSettings.DEFAULT_FANOUT,
            NodeSettings.DEFAULT_MAX_SYNC_PEERS,
            null,
            List.of(),
            null,
            null,
            new InetSocketAddress(HOST, 0),
            Set.of(),
            null,
            data,
            false,
            InjectedBug.NONE);
    return StandaloneNode.start(settings, _ -> {});
  }
}
