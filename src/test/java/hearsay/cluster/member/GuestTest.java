package hearsay.cluster.member;

import static hearsay.base.text.Wording.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GuestTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static ClusterSettings settings(Rule rule) {
    return new ClusterSettings(2, rule, Topology.MESH, 0, 1)
        .withDiscovery(new DiscoveryChoice.Embedded(0));
  }

  @Test
  void aGuestIsSeenAsAStrangerAndHearsWhatAllHear() throws IOException {
    try (var cluster = Cluster.start(settings(Rule.VERSIONED))) {
      cluster.startExternalNode();
      cluster.operate("n1", 3).join();

      await()
          .atMost(LIMIT)
          .until(() ->
              cluster.journal().latest().nodes().values().stream()
                  .filter(NodeSnapshot::isExternal)
                  .anyMatch(guest -> guest.shownValue().equals(BigInteger.valueOf(3))));
    }
  }

  @Test
  void aGuestIsNotAskedWhereItsRuleDoesNotCount() throws IOException {
    try (var cluster = Cluster.start(settings(Rule.PN))) {
      assertThatThrownBy(cluster::startExternalNode)
          .hasMessageContaining(CLUSTER.text("refused.rule"));
      assertThat(cluster.journal().latest().nodes()).hasSize(2);
    }
  }
}
