package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SeededClusterTest {
  private static final Link LINK = new Link("n1", "n2");
  private static final long DAY = TimeUnit.DAYS.toNanos(1);

  @Test
  void theSeedRepeatsLinkFaultsOnOtherPorts() throws IOException {
    assertThat(firstDelayDays(7)).isEqualTo(firstDelayDays(7)).isNotEqualTo(firstDelayDays(8));
  }

  /// The jitter drawn for the first message after a restart, which resets the link's sequence.
  private static long firstDelayDays(long seed) throws IOException {
    try (var cluster = Cluster.start(new ClusterSettings(2, Rule.PN, Topology.MESH, 0, seed))) {
      cluster.crash("n2");
      cluster
          .linkEditor()
          .setFaults(Map.of(LINK, new LinkFaults(false, DAY, 10_000 * DAY, 0, 0, 0)));
      cluster.restart("n2");
      return Clusters.eventually()
          .until(() -> delayDays(cluster), days -> !days.isEmpty())
          .getFirst();
    }
  }

  private static List<Long> delayDays(Cluster cluster) {
    return Clusters.events(cluster, JournalEvent.FrameHeld.class)
        .map(held -> held.dueNanos() / DAY)
        .filter(days -> days > 0)
        .toList();
  }
}
