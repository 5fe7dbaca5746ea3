package hearsay.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.Topology;
import java.util.Collections;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// If no message is lost, push alone takes an update to every node that is connected to its author.
@Tag("long")
class PushPromiseTest {
  /// Small clusters get more seeds, because their histories are cheap.
  private static long[] seeds(int nodes) {
    return Seeds.from(1, Math.ceilDiv(Sweep.IS_WHOLE ? 1_500 : 100, nodes)).toArray();
  }

  static Stream<Arguments> clusters() {
    return Stream.of(Topology.values())
        .flatMap(topology ->
            IntStream.of(2, 3, 5, 8, 12, 18, 50, 150).mapToObj(it -> Arguments.of(topology, it)));
  }

  @ParameterizedTest(name = "{0} of {1}")
  @MethodSource("clusters")
  void anUpdateFinishesInTimeWhateverHappenedBefore(Topology topology, int nodes) {
    for (long seed : seeds(nodes)) {
      var cluster = new PushOnlyCluster(topology, Math.max(2, nodes - 2), seed);
      var history = new RandomHistory(cluster, nodes, seed);
      for (int check = 0; check < 8; check++) {
        IntStream.range(0, 4).forEach(_ -> history.step());
        int author = history.author();
        int path = Collections.max(cluster.distances(author).values());

        history.update(author);

        assertThat(cluster.hopsUntilAllHave(author))
            .as("seed %d: %s", seed, history)
            .isBetween(0, mostHops(topology, nodes, path));
      }
    }
  }

  /// A longer path in a crowd leads over a healed link, from one side's mesh into the next.
  private static int mostHops(Topology topology, int nodes, int path) {
    if (topology != Topology.MESH || nodes <= NodeSettings.FEW_PEERS + 1) {
      return 2 * path + 3;
    }
    return (nodes <= 50 ? 8 : 9) * Math.max(1, path - 1);
  }

  @ParameterizedTest(name = "{0} of {1}")
  @MethodSource("clusters")
  void onceTheNetworkIsSteadyAnUpdateCostsOneDeltaPerNode(Topology topology, int nodes) {
    for (long seed : seeds(nodes)) {
      var cluster = new PushOnlyCluster(topology, nodes, seed);
      var history = new RandomHistory(cluster, nodes, seed);
      IntStream.range(0, 20).forEach(_ -> history.step());
      int author = history.author();
      cluster.settle();
      history.update(author);
      cluster.settle();

      history.update(author);

      int others = cluster.distances(author).size() - 1;
      assertThat(cluster.settle())
          .as("seed %d: %s", seed, history)
          .isEqualTo(others == 0 ? Map.of() : Map.of(MessageKind.DELTA, others));
    }
  }

  @Test
  void aPartitionOfManyTreesCostsNoMoreMessagesThanTwoUpdatesOnEveryNode() {
    var cluster = new PushOnlyCluster(Topology.RANDOM, 120, 1);
    cluster.running().forEach(cluster::update);
    int updating = total(cluster.settle());

    for (int node : cluster.running()) {
      cluster.peers(node).stream()
          .filter(peer -> (node <= 60) != (peer <= 60))
          .forEach(peer -> cluster.cut(node, peer));
    }

    assertThat(total(cluster.settle())).isLessThan(2 * updating);
  }

  private static int total(Map<MessageKind, Integer> sent) {
    return sent.values().stream().mapToInt(it -> it).sum();
  }

  @ParameterizedTest(name = "mesh of {0}")
  @ValueSource(ints = {3, 5, 8, 12})
  void anUpdateFollowsLinksThatWorkInOneDirectionOnly(int nodes) {
    for (long seed : seeds(nodes)) {
      var cluster = new PushOnlyCluster(Topology.MESH, nodes, seed);
      var history = new RandomHistory(cluster, nodes, seed);
      for (int check = 0; check < 8; check++) {
        IntStream.range(0, nodes).forEach(_ -> history.cutOneWay());
        cluster.settle();

        history.update(1);

        assertThat(cluster.hopsUntilAllHave(1)).as("seed %d: %s", seed, history).isNotNegative();
        cluster.settle();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Topology.class)
  void anUpdateFinishesAfterTheNetworkHasChangedInManualMode(Topology topology) {
    int nodes = ClusterSettings.MAX_MANUAL_NODES;
    for (long seed : seeds(nodes)) {
      var cluster = new PushOnlyCluster(topology, nodes, seed);
      var history = new RandomHistory(cluster, nodes, seed);
      cluster.settle();
      cluster.running().stream().limit(3).forEach(history::update);
      cluster.settle();
      cluster.setManual(true);
      IntStream.range(0, 8).forEach(_ -> history.step());
      cluster.settle();
      cluster.setManual(false);
      int author = history.author();

      history.update(author);

      assertThat(cluster.hopsUntilAllHave(author)).as("seed %d: %s", seed, history).isNotNegative();
    }
  }
}
