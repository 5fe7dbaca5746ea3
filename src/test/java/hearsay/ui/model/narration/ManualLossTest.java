package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.story.Stories;
import hearsay.ui.model.narration.manual.ManualClaim;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which updates count as lost under manual delivery.
class ManualLossTest {
  private static List<String> losers(ClusterSnapshot now) {
    return now.nodes().values().stream()
        .filter(node -> !node.lost().equals(Tally.ZERO))
        .map(NodeSnapshot::name)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "n1+1>m1 n2+1>m2, ''",
    "n1+1>m1 n2+2 m1>n2, ''",
    "n1+1>m1 n2+2 m1>n2 n2>n1, n1",
    "n1+1 n2+1 n2+1 n2>n1, n1",
    "n1+1 n2+1 n1+1 n1>n2, n2",
    "n1+1 n2+1 n1>n2, n2",
    "n1+1 n2+1 n2>n1, n1",
    "n1+1 n2+1 n1>n2 n2>n1, n2",
    "n1+1 n2+1 n3+1 n1>n2, ''"
  })
  void equalVersionsLoseAnUpdateOnlyOnceTheyMeet(String story, String loser) throws Exception {
    var journal = Stories.record(Rule.VERSIONED, story).journal();

    assertThat(String.join(" ", losers(journal.latest()))).isEqualTo(loser);
    assertThat(StatusFollower.at(journal, journal.end(), Optional.empty()).headline())
        .isNotInstanceOf(ManualClaim.Outdated.class);
  }

  @ParameterizedTest
  @CsvSource({"0", "1", "2", "3", "4"})
  void updateThatWaitsForACrashedNodeIsLostOnlyWhenItIsDropped(int index) throws Exception {
    var rule = Rule.BUILT_IN.get(index);
    var update = rule.type().isCounter() ? Operation.of(1) : new Operation.Add(Item.MILK);
    var settings = new ClusterSettings(3, rule, Topology.MESH, 0, 1).withManual(true);
    try (var cluster = Cluster.start(settings)) {
      cluster.manual().play(new Step.Update("n1", update, 1L, "m1", List.of("n2")));
      StepRunner.perform(cluster, new Step.Crash("n2"));
      StepRunner.perform(cluster, new Step.Crash("n1"));
      assertThat(losers(cluster.journal().latest())).isEmpty();

      cluster.manual().play(new Step.Drop("m1", "n2"));
      assertThat(losers(cluster.journal().latest())).containsExactly("n1");
    }
  }
}
