package hearsay.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Clusters;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.LinkSnapshot;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RewiringTest {
  @ParameterizedTest
  @EnumSource(names = {"RING", "LINE", "STAR"})
  void linksThatAMeshHadPrunedCarryNewsAgainWhereTheyAreAllThatIsLeft(Topology sparse)
      throws IOException {
    try (var cluster = Clusters.start(5)) {
      cluster.operate("n2", 1).join();
      Clusters.awaitConverged(cluster, 1);
      // Each frame is handled, and so is what answers it: no prune is yet to come.
      Clusters.eventually()
          .until(() -> {
            var end = cluster.journal().end();
            return Clusters.openFlights(cluster).isEmpty()
                && cluster.nodes().stream()
                    .allMatch(node -> cluster.member(node).runner().awaitHandled(Clusters.SECOND))
                && cluster.journal().end() == end;
          });

      cluster.setTopology(sparse);

      Clusters.eventually()
          .untilAsserted(() ->
              assertThat(cluster.journal().latest().links().values())
                  .noneMatch(RewiringTest::isPruned));
    }
  }

  private static boolean isPruned(LinkSnapshot link) {
    return link.pushes().containsValue(false);
  }
}
