package hearsay.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionRewiringTest {
  /// Starts with n1 and n2 cut off from n3, n4 and n5.
  @ParameterizedTest
  @CsvSource({
    "mesh, add, 12 3456",
    "mesh, add add, 12 34567",
    "ring, add, 12 3456",
    "star, add, 126 3 4 5",
    "mesh, crash add restart, 12 3456",
    "ring, remove, 12 34",
    "line, mesh, 12 345",
    "mesh, star mesh, 12 345",
    "mesh, isolate add, 126 34 5",
    "mesh, bridge add, 123456"
  })
  @Tag("long")
  void newLinksKeepTheSides(String topology, String actions, String sides) throws IOException {
    try (var cluster = partitioned(topology)) {
      for (var action : actions.split(" ", -1)) {
        perform(cluster, action);
      }

      assertThat(cluster.journal().latest().groups())
          .map(side -> NodeNames.sorted(side.members()).stream().collect(Collectors.joining()))
          .map(names -> names.replace("n", ""))
          .containsExactlyInAnyOrder(sides.split(" ", -1));
    }
  }

  @ParameterizedTest
  @CsvSource({"mesh, add", "ring, remove", "line, mesh"})
  void healingThePartitionHealsTheNewLinksToo(String topology, String action) throws IOException {
    try (var cluster = partitioned(topology)) {
      var before = cluster.journal().latest().cutLinks();
      perform(cluster, action);
      assertThat(before.containsAll(cluster.journal().latest().cutLinks())).isFalse();

      cluster.linkEditor().healAll();

      assertThat(cluster.journal().latest().cutLinks()).isEmpty();
    }
  }

  private static Cluster partitioned(String topology) throws IOException {
    var cluster = Cluster.start(new ClusterSettings(5, Rule.PN, Topology.parse(topology), 0, 1));
    cluster.linkEditor().partition(List.of(Set.of("n1", "n2")));
    return cluster;
  }

  private static void perform(Cluster cluster, String action) throws IOException {
    switch (action) {
      case "add" -> cluster.addNode();
      case "remove" -> cluster.removeNode("n5");
      case "crash" -> cluster.crash("n1");
      case "restart" -> cluster.restart("n1");
      case "isolate" -> cluster.linkEditor().partition(List.of(Set.of("n5")));
      case "bridge" -> cluster.linkEditor().letNewLinksBridge();
      default -> cluster.setTopology(Topology.parse(action));
    }
  }
}
