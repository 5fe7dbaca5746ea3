package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.net.tls.TestAuthority;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.LinkSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class EncryptedClusterTest {
  @TempDir private Path directory;

  private static ClusterSettings settings(Rule rule, Identity identity) {
    return new ClusterSettings(3, rule, Topology.MESH, 0, 1)
        .withDiscovery(new DiscoveryChoice.Embedded(0))
        .withListenConfig(new ListenConfig(ClusterSettings.LOOPBACK, identity));
  }

  @Test
  void itsJournalSaysWhoProvedToBeWhomAndItsRecordingHoldsNoSecret() throws Exception {
    var files = new TestAuthority(directory).files("lab7");
    try (var cluster = Cluster.start(settings(Rule.PN, Identity.open(files)))) {
      cluster.operate("n1", 5).join();
      Clusters.awaitConverged(cluster, 5);

      var journal = cluster.journal();
      // They may have agreed before each had to dial all others.
      Clusters.eventually()
          .until(
              () -> journal.latest().links().values().stream().allMatch(LinkSnapshot::isEncrypted));
      assertThat(journal.read(journal.begin(), 100_000))
          .extracting(entry -> entry.event())
          .filteredOn(JournalEvent.SocketOpened.class::isInstance)
          .isNotEmpty()
          .allMatch(event -> "lab7".equals(((JournalEvent.SocketOpened) event).verifiedPeer()));
      var recording = directory.resolve("lesson.hearsay");
      RecordingFile.write(recording, new Recording(journal, List.of(), Map.of(), 0), part -> {});
      var text = unpacked(recording);
      assertThat(text).contains("lab7");
      for (var line : Files.readAllLines(files.key())) {
        assertThat(text).doesNotContain(line);
      }
    }
  }

  private static String unpacked(Path file) throws IOException {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void aGuestComesWithACertificate() throws Exception {
    var identity = new TestAuthority(directory).identity("lab7");
    try (var cluster = Cluster.start(settings(Rule.VERSIONED, identity))) {
      cluster.startExternalNode();
      cluster.operate("n1", 3).join();

      Clusters.eventually()
          .until(() ->
              cluster.journal().latest().nodes().values().stream()
                  .anyMatch(node ->
                      node.isExternal() && node.shownValue().equals(BigInteger.valueOf(3))));
    }
  }
}
