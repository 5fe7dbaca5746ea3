package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.net.transport.socket.PortPicker;
import hearsay.journal.event.JournalEvent;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two labs on one machine, of which one looks for ports while the other has given some up.
@Tag("long")
class KeptPortTest {
  private Cluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = Cluster.start(Clusters.settings(3).withDiscovery(new DiscoveryChoice.Embedded(0)));
    Clusters.eventually().until(() -> cluster.journal().latest().environment().discovery() != null);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aCrashedNodeComesBackAlthoughAnotherLabStartedMeanwhile() throws IOException {
    int port = portOf(cluster, "n2");
    cluster.crash("n2");
    int last = Arrays.stream(offered()).filter(each -> each < port).max().orElse(port);
    var _ = walk().anyMatch(each -> each == last);

    try (var other = Cluster.start(Clusters.settings(1))) {
      cluster.restart("n2");

      assertThat(portOf(other, "n1")).isNotEqualTo(port);
    }
  }

  @Test
  void aStoppedServerKeepsItsPort() {
    var started = Clusters.events(cluster, JournalEvent.DiscoveryStarted.class).toList().getFirst();

    cluster.stopDiscovery();

    assertThat(offered()).doesNotContain(URI.create(started.url()).getPort());
  }

  @Test
  void aPortIsKeptNoLongerThanItsNodeCanComeBack() throws IOException {
    cluster.nodes().forEach(cluster::crash);

    cluster.restart("n1");
    cluster.removeNode("n2");
    awaitOffered("n1");
    awaitOffered("n2");
    assertThat(offered()).doesNotContain(portOf(cluster, "n3"));

    cluster.close();
    awaitOffered("n3");
  }

  /// Another process may look at the port, or keep it for a while.
  private void awaitOffered(String node) {
    int port = portOf(cluster, node);
    Clusters.eventually().until(() -> walk().anyMatch(each -> each == port));
  }

  private static int[] offered() {
    return walk().toArray();
  }

  /// Once round all ports, and a little more.
  private static IntStream walk() {
    return IntStream.generate(PortPicker.SHARED::next).limit(13_000);
  }

  private static int portOf(Cluster of, String node) {
    return Clusters.events(of, JournalEvent.NodeStarted.class)
        .filter(started -> started.node().equals(node))
        .findFirst()
        .orElseThrow()
        .address()
        .port();
  }
}
