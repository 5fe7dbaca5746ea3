package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A second lab beside the first: they share a machine and a file of settings, and nothing else.
class SecondLabTest {
  private static final int SAVES = 100;

  @TempDir private Path directory;
  private LabViewModel first;
  private LabViewModel second;

  @BeforeEach
  void start() throws IOException {
    first = lab();
    second = lab();
  }

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  @Test
  void eachCountsForItself() {
    first.operations().operate("n1", 1);
    second.operations().operate("n1", 1);
    second.operations().operate("n2", 1);

    await()
        .atMost(Duration.ofSeconds(60))
        .pollInSameThread()
        .until(() -> isConverged(first, 1) && isConverged(second, 2));
  }

  @Test
  @Tag("long")
  void bothRememberInTheSameFileAndItStaysWhole() throws IOException {
    var file = new SettingsFile(directory.resolve("settings.json"));
    second.appearance().reducedMotionProperty().set(true);

    var saving = CompletableFuture.runAsync(() -> save(file, first));
    save(file, second);
    saving.join();

    assertThat(file.load().error()).isEmpty();
    assertThat(file.load().settings()).isIn(first.settings(), second.settings());
    try (var left = Files.list(directory)) {
      assertThat(left).containsExactly(file.path());
    }
  }

  private static LabViewModel lab() throws IOException {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);
    return new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT);
  }

  private static void save(SettingsFile file, LabViewModel lab) {
    for (int i = 0; i < SAVES; i++) {
      try {
        file.save(lab.settings());
      } catch (IOException e) {
        throw new AssertionError("save " + i, e);
      }
    }
  }

  private static boolean isConverged(LabViewModel lab, long value) {
    lab.pulse(System.nanoTime());
    var now = lab.snapshotProperty().get();
    return Verdict.of(now) instanceof Verdict.Converged
        && now.nodes().values().stream()
            .allMatch(node -> node.state().asCounter().value().longValueExact() == value);
  }
}
