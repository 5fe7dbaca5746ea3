package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clusters in which of two nodes only one was told of the other, as where all are started with the
/// address of the first: the other knows it because it spoke.
class ToldOneWayTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 5, 16, 40})
  void newsReachesAllThroughANodeThatWasToldOfNobody(int size) {
    var cluster = toldOfTheFirst(size, 1);
    cluster.run(10 * INTERVAL);

    cluster.operate(size, 1, 0);
    boolean isHeardByFirst = cluster.runUntil(() -> isAlike(cluster, 1, size), 5 * MILLIS);
    boolean isHeardByAll = cluster.runUntil(cluster::isConverged, 10 * INTERVAL);

    assertThat(isHeardByFirst).isTrue();
    assertThat(isHeardByAll).isTrue();
  }

  @Test
  void aFewHearAtOnce() {
    var cluster = toldOfTheFirst(5, 2);
    cluster.run(10 * INTERVAL);

    cluster.operate(1, 1, 0);

    assertThat(cluster.runUntil(cluster::isConverged, 5 * MILLIS)).isTrue();
  }

  @Test
  void aNodeThatWasToldOfNobodyIsFoundAgainWhenItRestarts() {
    var cluster = toldOfTheFirst(5, 3);
    cluster.operate(2, 1, 0);
    cluster.run(10 * INTERVAL);

    cluster.crash(1);
    cluster.run(100 * INTERVAL);
    cluster.start(1);

    assertThat(cluster.runUntil(cluster::isConverged, 60 * INTERVAL)).isTrue();
    assertThat(cluster.runUntil(() -> cluster.peers(1).size() == 4, 200 * INTERVAL)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void afterACutAllMeetAgain(long seed) {
    var cluster = toldOfTheFirst(6, seed);
    cluster.announcesOpenedLinks = false;
    cluster.run(10 * INTERVAL);
    cluster.split(1);
    cluster.operate(1, 1, 0);
    cluster.operate(6, 1, 0);
    cluster.run(1_000 * INTERVAL);

    cluster.healAll();

    assertThat(cluster.runUntil(cluster::isConverged, 100 * INTERVAL)).as("seed %d", seed).isTrue();
  }

  private static SimulatedCluster toldOfTheFirst(int size, long seed) {
    return new SimulatedCluster(Rule.PN, size, seed, (node, other) -> other == 1);
  }

  private static boolean isAlike(SimulatedCluster cluster, int one, int other) {
    return cluster.state(one).hash().equals(cluster.state(other).hash());
  }
}
