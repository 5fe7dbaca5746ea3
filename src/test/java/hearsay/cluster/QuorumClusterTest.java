package hearsay.cluster;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Requests;
import hearsay.journal.event.Topology;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.text.RequestText;
import hearsay.teach.lesson.record.Rerun;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class QuorumClusterTest {
  private static Requests requests(Cluster cluster) {
    return cluster.journal().latest().requests();
  }

  private static ClientRequest outcome(Cluster cluster, String node) {
    return eventually()
        .until(() -> requests(cluster).latest(node).orElseThrow(), last -> !last.isWaiting());
  }

  private static void awaitUnknownOutcome(Cluster cluster, String node) {
    eventually()
        .until(
            () -> requests(cluster).lastWrite(node).orElseThrow().status(), Status.UNKNOWN::equals);
  }

  private static ClientRequest write(Cluster cluster, String node) {
    cluster.operate(node, 1).join();
    return outcome(cluster, node);
  }

  private static void isolateThird(Cluster cluster) {
    cluster.linkEditor().partition(List.of(Set.of("n1", "n2"), Set.of("n3")));
  }

  @Test
  @Tag("long")
  void onlyTheMajorityConfirmsButBothWritesCountAfterHealing() throws Exception {
    try (var cluster = Cluster.start(Clusters.settings(5).withLog(true))) {
      cluster.setConsistency(Consistency.MAJORITY);
      cluster.linkEditor().partition(List.of(Set.of("n1", "n2", "n3"), Set.of("n4", "n5")));

      assertThat(write(cluster, "n1").status()).isEqualTo(Status.CONFIRMED);
      var minorityRead = cluster.read("n4");
      assertThat(write(cluster, "n5"))
          .isEqualTo(
              new ClientRequest(
                  3, "n5", new ClientRequest.Write(Operation.of(1)), Status.UNKNOWN, 2, 3, null));
      assertThat(minorityRead.join().status()).isEqualTo(Status.FAILED);
      assertThat(cluster.read("n2").join().status()).isEqualTo(Status.CONFIRMED);
      var split = cluster.journal().latest();
      assertThat(split.withoutQuorum(split.replicaCount() / 2 + 1))
          .containsExactlyInAnyOrder("n4", "n5");

      cluster.linkEditor().healAll();
      awaitConverged(cluster, 2);
      var rerun = Rerun.of(cluster.journal()).play();
      assertThat(rerun.differences()).isEmpty();
      assertThat(rerun.journal().latest().requests())
          .extracting(Requests::confirmed, Requests::unknown, Requests::failedReads)
          .containsExactly(1L, 1L, 1L);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aLocalReadIsStaleIfItLacksAnEarlierWrite(Rule rule) throws Exception {
    try (var cluster = Cluster.start(Clusters.settings(3).withRule(rule))) {
      cluster.time().pause();
      cluster.operate("n1", 1).join();
      assertThat(cluster.journal().latest().trackedRequests()).isNull();
      assertThat(cluster.read("n3").join().status()).isEqualTo(Status.STALE);
      assertThat(cluster.read("n1").join().status()).isEqualTo(Status.CONFIRMED);

      cluster.operate("n3", 1).join();
      cluster.operate("n3", 1).join();
      assertThat(requests(cluster).latest("n3")).isEmpty();
      assertThat(cluster.read("n1").join().value()).contains(BigInteger.ONE);
      assertThat(requests(cluster).staleReads()).isEqualTo(2);
    }
  }

  @Test
  void crashedNodesCountAsReplicasAndConfirmAfterARestart() throws Exception {
    try (var cluster = Clusters.start(3)) {
      cluster.setConsistency(new Consistency(ConsistencyLevel.ALL, ConsistencyLevel.LINEARIZABLE));
      cluster.time().pause();
      cluster.crash("n3");
      assertThat(write(cluster, "n3").status()).isEqualTo(Status.FAILED);
      cluster.operate("n1", 1).join();
      cluster.restart("n3");
      assertThat(requests(cluster).latest("n3")).isEmpty();
      cluster.time().resume();

      assertThat(outcome(cluster, "n1"))
          .extracting(ClientRequest::status, ClientRequest::answers)
          .containsExactly(Status.CONFIRMED, 3);
      assertThat(cluster.read("n3").join().value()).contains(BigInteger.ONE);
    }
  }

  @Test
  void aCrashOrAChangeOfMembershipLeavesTheOutcomeUnknown() throws Exception {
    try (var cluster = Clusters.start(3)) {
      cluster.setConsistency(new Consistency(ConsistencyLevel.of(3), ConsistencyLevel.ONE));
      cluster.time().pause();
      cluster.operateConcurrently(Map.of("n1", Operation.of(1), "n3", Operation.of(1))).join();
      assertThat(requests(cluster).pending()).isEqualTo(2);

      cluster.crash("n3");
      awaitUnknownOutcome(cluster, "n3");
      cluster.removeNode("n3");
      awaitUnknownOutcome(cluster, "n1");

      cluster.time().resume();
      assertThat(write(cluster, "n1").answers()).isEqualTo(2);
      assertThat(write(cluster, cluster.addNode()).answers()).isEqualTo(3);
    }
  }

  @Test
  void requestsUseOnlyTheLinksOfTheTopology() throws Exception {
    try (var cluster = Cluster.start(Clusters.settings(5).withTopology(Topology.RING))) {
      cluster.setConsistency(Consistency.MAJORITY);

      assertThat(write(cluster, "n1").status()).isEqualTo(Status.CONFIRMED);
      awaitConverged(cluster, 1);
      assertThat(events(cluster, JournalEvent.FrameSent.class).map(sent -> sent.link()))
          .isSubsetOf(cluster.links());
      assertThat(cluster.journal().latest().withoutQuorum(3)).doesNotContain("n1");
      assertThat(cluster.journal().latest().withoutQuorum(4)).contains("n1");

      cluster.setConsistency(new Consistency(ConsistencyLevel.ALL, ConsistencyLevel.ONE));
      cluster.setTopology(Topology.MESH);
      assertThat(write(cluster, "n1").answers()).isEqualTo(5);
    }
  }

  @Test
  void lockstepAdvancesAReadThatChangesNoReplica() throws Exception {
    try (var eventual = Clusters.start(3);
        var majority = Clusters.start(3)) {
      var both = List.of(eventual, majority);
      both.forEach(cluster -> cluster.time().pause());
      majority.setConsistency(Consistency.MAJORITY);
      var read = majority.read("n1");

      var step = new Lockstep(List.of(eventual, majority));
      both.forEach(cluster -> assertThat(cluster.time().step(step, Clusters::unexpected)).isTrue());

      assertThat(read.join().status()).isEqualTo(Status.CONFIRMED);
      eventually().until(() -> both.stream().allMatch(cluster -> cluster.clock().isStopped()));
      assertThat(majority.time().step(Clusters::unexpected)).isFalse();
    }
  }

  @Test
  @Tag("long")
  void aForkOfASavedSnapshotKeepsTheLevelsAndEndsWaitingWrites(@TempDir Path scratch)
      throws Exception {
    var file = scratch.resolve("run.hearsay");
    try (var cluster = Clusters.start(3)) {
      cluster.setConsistency(Consistency.MAJORITY);
      isolateThird(cluster);
      cluster.time().pause();
      cluster.operate("n3", 1).join();
      var compacted = Journal.recorded(cluster.journal().latest(), List.of());
      RecordingFile.write(file, new Recording(compacted, List.of(), Map.of(), 0), _ -> {});
    }
    var saved = RecordingFile.read(file, _ -> {}).journal().latest();
    assertThat(saved.requests().pending()).isOne();

    try (var fork = Clusters.resume(saved, Clusters.settings(3))) {
      assertThat(outcome(fork, "n3").status()).isEqualTo(Status.UNKNOWN);
      fork.time().resume();
      assertThat(fork.read("n1").join())
          .extracting(ClientRequest::id, ClientRequest::status, ClientRequest::answers)
          .containsExactly(2L, Status.CONFIRMED, 2);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"DOT", "GRAPHML", "SHIVIZ"})
  void exportsIncludeRequests(TextFormat format) throws Exception {
    try (var cluster = Clusters.start(1)) {
      var read = cluster.read("n1").join();
      var text = new StringBuilder();

      format.write(cluster.journal(), 0, cluster.journal().end(), text, _ -> {});

      assertThat(text).contains(RequestText.of(read));
    }
  }

  @Test
  void theVersionedCounterRefusesQuorums() throws Exception {
    try (var cluster = Cluster.start(Clusters.settings(1).withRule(Rule.VERSIONED))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> cluster.setConsistency(Consistency.MAJORITY));
      assertThat(cluster.consistency()).isEqualTo(Consistency.EVENTUAL);
    }
  }
}
