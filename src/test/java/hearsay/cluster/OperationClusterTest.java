package hearsay.cluster;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.both;
import static hearsay.cluster.Clusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.Sweep;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Anomalies;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The operation-based counter on real sockets, with automatic delivery.
class OperationClusterTest {
  private static Cluster start(DeliveryOrder order, int nodes) throws IOException {
    return Cluster.start(Clusters.settings(nodes).withRule(order.rule()));
  }

  private static void awaitVerdict(Cluster cluster, Verdict verdict) {
    eventually()
        .untilAsserted(() -> assertThat(Verdict.of(cluster.journal().latest())).isEqualTo(verdict));
  }

  @ParameterizedTest
  @EnumSource(names = {"FIFO", "CAUSAL"})
  void anyNodeResendsAfterAPartitionARestartAndAJoin(DeliveryOrder order) throws Exception {
    try (var cluster = start(order, 3)) {
      cluster.linkEditor().partition(List.of(Set.of("n1", "n2"), Set.of("n3")));
      cluster.operate("n1", 10).join();
      cluster.operate("n3", -1).join();
      eventually().until(() -> Clusters.value(cluster, "n2") == 10);
      cluster.crash("n1");

      cluster.linkEditor().healAll();
      awaitConverged(cluster, 9);
      cluster.restart("n1");
      cluster.addNode();
      cluster.operate("n1", 100).join();

      awaitConverged(cluster, 109);
    }
  }

  @Test
  @Tag("long")
  void operationsReachEveryNodeOfARingUpToTheLimit() throws Exception {
    try (var cluster = start(DeliveryOrder.CAUSAL, 5)) {
      cluster.setTopology(Topology.RING);
      for (int i = 0; i < StampedOperation.MAX_OPERATIONS; i++) {
        cluster.operate("n" + (1 + i % 2), 1).join();
      }
      cluster.addNode();

      awaitConverged(cluster, StampedOperation.MAX_OPERATIONS);
    }
  }

  @Test
  void inArrivalOrderOnlyLaterOperationsArriveAfterAHealOrARestart() throws Exception {
    try (var cluster = start(DeliveryOrder.ARRIVAL, 3)) {
      cluster.operate("n1", 1).join();
      awaitConverged(cluster, 1);
      cluster.linkEditor().sever(both("n1", "n3"));
      cluster.operate("n1", 10).join();
      eventually().until(() -> Clusters.value(cluster, "n2") == 11);
      cluster.crash("n2");
      // Until n1 has noticed the crash, it would write the next operation to the old socket.
      eventually()
          .until(() ->
              cluster.journal().latest().links().get(new Link("n1", "n2")).openSockets() == 0);
      cluster.restart("n2");
      cluster.linkEditor().healAll();

      cluster.operate("n1", 100).join();

      eventually()
          .until(() -> Clusters.value(cluster, "n2") + Clusters.value(cluster, "n3") == 201);
      awaitVerdict(
          cluster,
          new Verdict.Miscounted(Map.of(), Map.of("n2", new Tally(11, 0), "n3", new Tally(10, 0))));
    }
  }

  @Test
  void inArrivalOrderAHealedPartitionHasNoSides() throws Exception {
    try (var cluster = start(DeliveryOrder.ARRIVAL, 3)) {
      cluster.linkEditor().partition(List.of(Set.of("n1", "n2"), Set.of("n3")));
      cluster.operate("n3", 1).join();

      cluster.linkEditor().healAll();

      assertThat(cluster.journal().latest().isAgreed()).isFalse();
      assertThat(cluster.journal().latest().groups()).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"FIFO, 1", "FIFO, 2", "CAUSAL, 1", "CAUSAL, 2"})
  @Tag("long")
  @Sweep.Sample(from = 3, every = 4)
  void nodesConvergeAfterLossDuplicationReorderingAndRestarts(DeliveryOrder order, long seed)
      throws Exception {
    var random = new Random(seed);
    var faults = new LinkFaults(false, 2_000_000, 2_000_000, 0.3, 0.3, 0.3);
    try (var cluster = start(order, 4)) {
      cluster
          .linkEditor()
          .setFaults(cluster.links().stream().collect(Collectors.toMap(it -> it, _ -> faults)));
      long total = 0;
      for (int i = 1; i <= 120; i++) {
        int amount = 1 + random.nextInt(9);
        cluster.operate("n" + (1 + random.nextInt(4)), amount).join();
        total += amount;
        if (i % 40 == 0) {
          awaitConverged(cluster, total);
          var node = "n" + (1 + random.nextInt(4));
          cluster.crash(node);
          cluster.restart(node);
        }
      }

      awaitConverged(cluster, total);
      var journal = cluster.journal();
      for (long position = journal.begin(), end = journal.end(); position <= end; position++) {
        var then = journal.snapshotAt(position);
        for (var node : then.running()) {
          var broadcasts = then.broadcasts().orElseThrow();
          assertThat(broadcasts.repeated(node)).isEmpty();
          var premature = Anomalies.effectsBeforeCauses(then, node, List.of()).findAny();
          assertThat(order == DeliveryOrder.CAUSAL && premature.isPresent()).isFalse();
        }
      }
    }
  }

  @Test
  void featuresOfStateBasedCountersAreRefused() throws Exception {
    assertThat(Feature.values())
        .noneMatch(feature -> Rule.OPERATIONS.stream().anyMatch(it -> it.supports(feature)));
    try (var cluster = start(DeliveryOrder.CAUSAL, 3)) {
      cluster.manual().setOn(true);

      assertThatIllegalArgumentException().isThrownBy(() -> cluster.manual().send("n1"));
      assertThatIllegalArgumentException().isThrownBy(() -> cluster.read("n1"));
      assertThatIllegalArgumentException().isThrownBy(() -> cluster.setAmnesia(true));
      assertThatIllegalArgumentException().isThrownBy(() -> cluster.addNodes(10));
    }
  }
}
