package hearsay.cluster.member;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.link.Partitions;
import hearsay.cluster.observe.FrameMatcher;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Commands at moments when nobody expects them.
class ClusterCommandsTest {
  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Tag("long")
  void whatDependsOnAnAnswerMayGiveCommands() throws IOException {
    var clicks = 3_000;
    try (var cluster = Clusters.start(4)) {
      var halves = Partitions.halves(cluster.nodes(), cluster.links());
      var cutter =
          Thread.startVirtualThread(() -> {
            for (var i = 0; i < 300; i++) {
              cluster.linkEditor().sever(halves.links());
              cluster.linkEditor().heal(halves.links());
            }
          });
      var answers = new ArrayList<CompletableFuture<Void>>();
      for (var i = 0; i < clicks; i++) {
        answers.add(
            cluster
                .operate("n" + (1 + i % 4), 1)
                .thenRun(() -> cluster.linkEditor().heal(Set.of())));
      }

      CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)).join();

      Clusters.join(cutter);
      awaitConverged(cluster, clicks);
    }
  }

  @Test
  void manyNodesComeAndGoWithOneDrawingOfTheLinksEach() throws IOException {
    try (var cluster = Clusters.start(2)) {
      cluster.operate("n1", 3).join();

      var come = cluster.addNodes(10);
      cluster.operate(come.getLast(), 1).join();
      Clusters.awaitConverged(cluster, 4);
      assertThat(cluster.links()).hasSize(12 * 11);
      cluster.removeNodes(come);

      assertThat(cluster.nodes()).containsExactly("n1", "n2");
      assertThat(cluster.links()).isEqualTo(Clusters.both("n1", "n2"));
      assertThat(Clusters.events(cluster, JournalEvent.TopologyChanged.class)).hasSize(3);
    }
  }

  @Test
  void ifOneOfThoseWhoShallGoIsUnknownAllStay() throws IOException {
    try (var cluster = Clusters.start(2)) {
      assertThatThrownBy(() -> cluster.removeNodes(List.of("n2", "n9"))).hasMessageContaining("n9");

      assertThat(cluster.nodes()).containsExactly("n1", "n2");
    }
  }

  @Test
  void aClosedClusterStartsNoNode() throws IOException {
    var cluster = Clusters.start(2);
    cluster.close();

    assertThatThrownBy(cluster::addNode)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("the cluster is closed");
    assertThatThrownBy(() -> cluster.restart("n1"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("the cluster is closed");
  }

  @Test
  void nodesThatListenAndNeverStartedEndWithTheOthers() throws IOException {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);
    try (var clock = new ClusterClock(new Pace(0), Scheduler.SYSTEM, Runnable::run)) {
      var journal = new Journal(clock::nowNanos);
      var members =
          new Members(
              settings,
              PnCounter.empty(),
              clock,
              journal,
              new FrameMatcher(journal, System::nanoTime));
      var prepared = members.prepare(3);

      members.closeAll();

      assertThat(prepared.values())
          .hasSize(3)
          .allSatisfy(node ->
              assertThatThrownBy(() -> new Socket("127.0.0.1", node.address().port()).close())
                  .isInstanceOf(ConnectException.class));
    }
  }

  @Test
  void theEndsOfANewLinkMeetWithoutWaitingForARound() throws IOException {
    var line = new ClusterSettings(3, Rule.PN, Topology.LINE, 0, 1);
    try (var cluster = Cluster.start(line)) {
      cluster.time().pause();

      cluster.setTopology(Topology.MESH);

      eventually().until(() -> hasSent(cluster, new Link("n1", "n3")));
      eventually().until(() -> hasSent(cluster, new Link("n3", "n1")));
    }
  }

  @Test
  void aRestartedNodeAndItsPeersMeetWithoutWaitingForARound() throws IOException {
    try (var cluster = Clusters.start(2)) {
      cluster.operate("n1", 1).join();
      awaitConverged(cluster, 1);
      cluster.crash("n2");
      cluster.time().pause();
      var before = cluster.journal().end();

      cluster.restart("n2");

      eventually().until(() -> hasSentSince(cluster, before, new Link("n1", "n2")));
      eventually().until(() -> hasSentSince(cluster, before, new Link("n2", "n1")));
    }
  }

  private static boolean hasSent(Cluster cluster, Link link) {
    return events(cluster, JournalEvent.FrameSent.class).anyMatch(sent -> sent.link().equals(link));
  }

  private static boolean hasSentSince(Cluster cluster, long position, Link link) {
    return cluster.journal().read(position, Integer.MAX_VALUE).stream()
        .anyMatch(entry ->
            entry.event() instanceof JournalEvent.FrameSent sent && sent.link().equals(link));
  }
}
