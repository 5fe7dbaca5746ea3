package hearsay.cluster;

import static hearsay.base.text.Wording.CLUSTER;
import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.awaitValue;
import static hearsay.cluster.Clusters.both;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static hearsay.cluster.Clusters.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.runtime.Outcome;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterTest {
  @Test
  void everyNodeFollowsAClick() throws IOException {
    try (var cluster = Clusters.start(5)) {
      var outcome = cluster.operate("n1", 1).join();

      assertThat(outcome).isInstanceOf(Outcome.Acknowledged.class);
      awaitConverged(cluster, 1);
      assertThat(events(cluster, JournalEvent.OperationClicked.class))
          .containsExactly(new JournalEvent.OperationClicked("n1", Operation.of(1), 1));
    }
  }

  @Test
  void twoHalvesDifferUntilTheyAreHealed() throws IOException {
    try (var cluster = Clusters.start(5)) {
      cluster.linkEditor().partition(List.of(Set.of("n1", "n2")));
      cluster.operate("n1", 3);
      cluster.operate("n5", 4);

      eventually().until(() -> value(cluster, "n2") == 3 && value(cluster, "n3") == 4);
      eventually()
          .untilAsserted(() ->
              assertThat(Verdict.of(cluster.journal().latest()))
                  .isInstanceOf(Verdict.Partitioned.class));

      cluster.linkEditor().healAll();

      awaitConverged(cluster, 7);
    }
  }

  @Test
  void aSeveredLinkHasNoSocketWhenTheCommandReturns() throws IOException {
    try (var cluster = Clusters.start(3)) {
      cluster.operate("n1", 1);
      cluster.operate("n2", 1);
      awaitConverged(cluster, 2);
      eventually().until(() -> cluster.openSockets(new Link("n1", "n2")) == 2);

      cluster.linkEditor().sever(both("n1", "n2"));

      assertThat(cluster.openSockets(new Link("n1", "n2"))).isZero();
      assertThat(cluster.openSockets(new Link("n2", "n1"))).isZero();
      cluster.operate("n1", 1);
      awaitConverged(cluster, 3);
      assertThat(cluster.openSockets(new Link("n1", "n2"))).isZero();
      assertThat(cluster.openSockets(new Link("n2", "n1"))).isZero();
    }
  }

  @Test
  void aOneWayCutLetsTheOtherWayThrough() throws IOException {
    try (var cluster = Clusters.start(2)) {
      cluster.linkEditor().sever(Set.of(new Link("n1", "n2")));

      cluster.operate("n2", 1);
      awaitConverged(cluster, 1);
      cluster.operate("n1", 1);
      cluster.operate("n2", 1);

      eventually().until(() -> value(cluster, "n1") == 3);
      assertThat(value(cluster, "n2")).isEqualTo(2);
      cluster.linkEditor().healAll();
      awaitConverged(cluster, 3);
    }
  }

  @Test
  void aRestartedNodeIsANewIncarnationFilledByItsPeers() throws IOException {
    try (var cluster = Clusters.start(4)) {
      cluster.operate("n2", 5);
      awaitConverged(cluster, 5);
      var address = cluster.address("n2");

      cluster.crash("n2");
      assertThat(cluster.operate("n2", 1).join()).isInstanceOf(Outcome.Refused.class);
      cluster.operate("n1", 1);
      awaitValue(cluster, 6);
      cluster.restart("n2");
      cluster.operate("n2", 1);

      awaitConverged(cluster, 7);
      assertThat(cluster.address("n2")).isEqualTo(address);
      var actors =
          events(cluster, JournalEvent.NodeStarted.class)
              .filter(started -> started.node().equals("n2"))
              .map(JournalEvent.NodeStarted::actor);
      assertThat(actors).hasSize(2).doesNotHaveDuplicates();
    }
  }

  @Test
  void restartingARunningNodeAndCrashingACrashedOneChangeNothing() throws IOException {
    try (var cluster = Clusters.start(2)) {
      cluster.restart("n1");
      cluster.crash("n2");
      cluster.crash("n2");

      assertThat(events(cluster, JournalEvent.NodeStarted.class)).hasSize(2);
      assertThat(events(cluster, JournalEvent.NodeCrashed.class)).hasSize(1);
    }
  }

  @Test
  void nodesComeAndGoLive() throws IOException {
    try (var cluster = Clusters.start(3)) {
      cluster.operate("n1", 1);
      awaitConverged(cluster, 1);

      assertThat(cluster.addNode()).isEqualTo("n4");
      awaitConverged(cluster, 1);
      cluster.operate("n4", 1);
      awaitConverged(cluster, 2);
      cluster.removeNode("n1");
      assertThat(cluster.addNode()).isEqualTo("n5");
      cluster.operate("n5", 1);
      awaitConverged(cluster, 3);

      assertThat(cluster.nodes()).containsExactly("n2", "n3", "n4", "n5");
      assertThat(cluster.journal().latest().nodes()).containsOnlyKeys("n2", "n3", "n4", "n5");
    }
  }

  @Test
  void theTopologyRewiresLiveAndKeepsCutsOnLinksThatStay() throws IOException {
    try (var cluster = Clusters.start(5)) {
      cluster.linkEditor().sever(both("n1", "n2"));
      cluster.linkEditor().sever(both("n1", "n3"));

      cluster.setTopology(Topology.LINE);

      assertThat(cluster.links()).isEqualTo(Topology.LINE.links(cluster.nodes(), 1));
      assertThat(cluster.faults(new Link("n1", "n2"))).isEqualTo(LinkFaults.SEVERED);
      eventually().until(() -> cluster.openSockets(new Link("n1", "n5")) == 0);
      cluster.operate("n5", 1);
      eventually().until(() -> value(cluster, "n2") == 1);
      assertThat(value(cluster, "n1")).isZero();
      cluster.setTopology(Topology.MESH);
      assertThat(cluster.faults(new Link("n1", "n3"))).isEqualTo(LinkFaults.SEVERED);
      awaitConverged(cluster, 1);
      assertThat(cluster.openSockets(new Link("n1", "n3"))).isZero();
    }
  }

  @Test
  void cutsOfLinksThatAreAwayAreForgottenOnceLinksAreCutOrHealed() throws IOException {
    try (var cluster = Clusters.start(5)) {
      cluster.linkEditor().sever(both("n1", "n3"));
      cluster.setTopology(Topology.LINE);

      cluster.linkEditor().sever(both("n4", "n5"));
      cluster.setTopology(Topology.MESH);

      assertThat(cluster.faults(new Link("n1", "n3"))).isEqualTo(LinkFaults.NONE);
    }
  }

  @Test
  void aNodeHearsOnlyItsNeighboursInTheTopology() throws IOException {
    var ring = new ClusterSettings(6, Rule.PN, Topology.RING, 0, 1);
    try (var cluster = Cluster.start(ring)) {
      cluster.operate("n1", 1);
      awaitConverged(cluster, 1);

      assertThat(events(cluster, JournalEvent.FrameSent.class).map(JournalEvent.FrameSent::link))
          .isSubsetOf(cluster.links());
    }
  }

  @Test
  void twoOperationsFiredTogetherUnderPart0LoseOne() throws IOException {
    var part0 = new ClusterSettings(3, Rule.VERSIONED, Topology.MESH, 0, 1);
    try (var cluster = Cluster.start(part0)) {
      var outcomes =
          cluster.operateConcurrently(Map.of("n1", Operation.of(1), "n2", Operation.of(1))).join();

      assertThat(outcomes.values()).hasSize(2).hasOnlyElementsOfType(Outcome.Acknowledged.class);
      awaitValue(cluster, 1);
      eventually()
          .untilAsserted(() ->
              assertThat(Verdict.of(cluster.journal().latest()))
                  .isInstanceOf(Verdict.AgreeButWrong.class));
      assertThat(
              events(cluster, JournalEvent.OperationClicked.class)
                  .map(JournalEvent.OperationClicked::batch)
                  .distinct())
          .hasSize(1);
    }
  }

  @Test
  void aCommandThatNamesNothingSaysSo() throws IOException {
    try (var cluster = Clusters.start(2)) {
      assertThatThrownBy(() -> cluster.operate("n9", 1))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage(CLUSTER.text("refused.node", "n9"));
      assertThatThrownBy(() -> cluster.linkEditor().sever(Set.of(new Link("n1", "n7"))))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage(CLUSTER.text("refused.link", "n1", "n7"));
      assertThatThrownBy(() -> cluster.operate("n1", 0))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void closingTwiceIsHarmlessAndEndsEverySocket() throws IOException {
    var cluster = Clusters.start(10);
    cluster.operate("n1", 1);
    awaitConverged(cluster, 1);

    cluster.close();
    cluster.close();

    for (var link : cluster.links()) {
      assertThat(cluster.openSockets(link)).isZero();
    }
  }
}
