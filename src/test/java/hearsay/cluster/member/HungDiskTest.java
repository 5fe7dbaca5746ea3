package hearsay.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// The lab over a disk that answers no more. Were the application thread to wait for it, so would
/// these tests, which are that thread.
@EnabledOnOs(OS.LINUX)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class HungDiskTest {
  private static final Link LINK = new Link("n2", "n3");

  private Cluster cluster;
  private PulsedLab pulsed;
  private LabViewModel lab;
  private Path hung;

  @BeforeEach
  void start() throws IOException {
    pulsed = new PulsedLab(ClusterSettings.of(3).withLog(true));
    lab = pulsed.model();
    cluster = lab.cluster();
  }

  /// Lets go of whoever waits for the disk first.
  @AfterEach
  void close() throws IOException {
    Thread.startVirtualThread(() -> readAll(hung));
    lab.close();
  }

  private static void readAll(Path pipe) {
    try (var in = Files.newInputStream(pipe)) {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // It is deleted with the log.
    }
  }

  /// Who opens a pipe for writing waits for a reader.
  private void hang(String node) throws Exception {
    var directory = cluster.recovery().logs().directory(node);
    List<Path> files;
    try (var all = Files.list(directory)) {
      files = all.toList();
    }
    for (var file : files) {
      Files.delete(file);
      new ProcessBuilder("mkfifo", file.toString()).inheritIO().start().waitFor();
    }
    hung = files.stream().filter(file -> file.endsWith("lock")).findAny().orElseThrow();
  }

  private void until(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          lab.pulse(System.nanoTime());
          return condition.call();
        });
  }

  @Test
  void whileARestartWaitsForTheDiskTheWindowSaysSoAndTheOtherNodesCount() throws Exception {
    lab.nodes().crash("n1");
    pulsed.pulse();
    hang("n1");

    lab.nodes().restart("n1");
    lab.operations().operate("n2", 1);
    lab.links().toggle(LINK);

    until(() -> lab.gate().progressProperty().get().equals("Restarting n1 …"));
    until(() -> cluster.state("n3").asCounter().value().signum() > 0);
    assertThat(cluster.faults(LINK)).as("waits for its turn").isEqualTo(LinkFaults.NONE);
    assertThat(lab.isBusy()).isTrue();
  }
}
