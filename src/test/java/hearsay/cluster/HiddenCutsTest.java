package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Cuts on links that another topology has taken away for a while.
class HiddenCutsTest {
  @ParameterizedTest
  @CsvSource({"ring mesh, 12", "ring heal mesh, 0"})
  void returnUnlessHealedWithTheOthers(String deeds, int cut) throws IOException {
    try (var cluster = Cluster.start(ClusterSettings.of(5))) {
      cluster.linkEditor().partition(List.of(Set.of("n1", "n2")));

      for (var deed : deeds.split(" ")) {
        switch (deed) {
          case "heal" -> cluster.linkEditor().healAll();
          default -> cluster.setTopology(Topology.parse(deed));
        }
      }

      assertThat(cluster.journal().latest().cutLinks()).hasSize(cut);
    }
  }
}
