package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.Detail;
import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.verify.simulation.Counterexample;
import hearsay.verify.simulation.Schedule;
import hearsay.verify.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReenactmentTest {
  private static final Duration GENEROUS = Duration.ofSeconds(60);

  private static Cluster start(long hopNanos) throws IOException {
    return Cluster.start(new ClusterSettings(3, Rule.PN, Topology.MESH, hopNanos, 1));
  }

  private static Journal agreed(Cluster cluster) {
    await()
        .atMost(GENEROUS)
        .until(() -> Verdict.of(cluster.journal().latest()) instanceof Verdict.Converged);
    return cluster.journal().recordedUntil(cluster.journal().end());
  }

  private static ClusterSnapshot sameEnd(Journal recording) throws Exception {
    var outcome = Rerun.of(recording).play();
    assertThat(outcome.differences()).isEmpty();
    assertThat(outcome.divergence()).isEmpty();
    return outcome.journal().latest();
  }

  private static List<Long> values(ClusterSnapshot end) {
    return end.running().stream()
        .map(node -> node.state().asCounter().value().longValueExact())
        .toList();
  }

  @Test
  void whatWasDoneToRealNodesEndsTheSameWayAgain() throws Exception {
    try (var cluster = start(0)) {
      cluster.operate("n1", 2).join();
      cluster.setTopology(Topology.RING);
      cluster.operate(cluster.addNode(), 3).join();

      var end = sameEnd(agreed(cluster));

      assertThat(values(end)).containsExactly(5L, 5L, 5L, 5L);
      assertThat(end.links().keySet()).isEqualTo(cluster.links());
    }
  }

  @Test
  void aLectureIsDoneAgainWithoutItsSlowness() throws Exception {
    try (var cluster = start(5_000_000_000L)) {
      cluster.operate("n1", 1).join();
      cluster.time().setHopNanos(0);

      var end = sameEnd(agreed(cluster));

      assertThat(end.clockRate()).isEqualTo(1);
    }
  }

  @Test
  void aForkBeginsAgainWithWhatItsNodesHeld() throws Exception {
    try (var first = start(0)) {
      first.operate("n1", 7).join();
      agreed(first);
      first.linkEditor().partition(List.of(Set.of("n1"), Set.of("n2", "n3")));
      try (var fork = Clusters.resume(first.journal(), first.settings())) {
        StepRunner.perform(fork, new Step.Operate("n1", 1));

        var end = sameEnd(fork.journal().recordedUntil(fork.journal().end()));

        assertThat(values(end)).containsExactly(8L, 7L, 7L);
      }
    }
  }

  @Test
  void simulatedNodesThatBeganWithAPastBeginWithItOnRealSocketsToo() throws Exception {
    var drawn = Schedule.generate(14, Schedule.Constraints.NONE);
    assertThat(drawn.settings().historicalActors()).isPositive();
    var entries = Simulation.record(new Schedule(drawn.settings(), List.of())).entries();

    var end = sameEnd(Journal.recorded(ClusterSnapshot.EMPTY, entries));

    assertThat(values(end)).isNotEmpty().doesNotContain(0L);
  }

  @Test
  void newsThatSpreadBeforeACutDoesSoAgain() throws Exception {
    try (var cluster = start(0)) {
      cluster.operate("n1", 7).join();
      agreed(cluster);
      cluster.linkEditor().partition(List.of(Set.of("n1"), Set.of("n2", "n3")));
      cluster.operate("n1", 1).join();

      var end = sameEnd(cluster.journal().recordedUntil(cluster.journal().end()));

      assertThat(values(end)).containsExactly(8L, 7L, 7L);
    }
  }

  @Test
  @Tag("long")
  void whereRealNodesEndOtherwiseItIsSaidBeforeWhichDeedTheyWereLastAlike() throws Exception {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");
    int refused = story.entries().size();
    story
        .clicked("n2", 5)
        .happens(new JournalEvent.OperationsInDoubt("n2", 5, 0, Detail.of("card.disk.full")))
        .click("n1", 2)
        .tell("n1", "n2");

    var outcome = Rerun.of(story.spread(1)).play();

    assertThat(outcome.differences())
        .contains(
            "n1 shows 3 at version 3 in the recording, and shows 8 at version 8 on real sockets");
    var parting = outcome.divergence().orElseThrow();
    assertThat(parting.action().begin()).isEqualTo(refused);
    assertThat(
            outcome
                .journal()
                .snapshotAt(parting.realPosition())
                .node("n1")
                .orElseThrow()
                .state()
                .asCounter()
                .value())
        .isEqualTo(1);
  }

  @Test
  void ofTwoClicksWithinAHopTheLaterIsLaterByTheClockAgain() throws Exception {
    var least = Counterexample.find(InjectedBug.CLOCK).orElseThrow().schedule();
    var recording = Journal.recorded(ClusterSnapshot.EMPTY, Simulation.demonstrate(least));

    var real = Rerun.of(recording).play().journal();

    assertThat(real.read(0, Integer.MAX_VALUE))
        .filteredOn(entry -> entry.event() instanceof JournalEvent.OperationsApplied)
        .map(JournalEntry::atNanos)
        .hasSize(2)
        .doesNotHaveDuplicates();
    assertThat(real.latest().node("n1").orElseThrow().lost())
        .isEqualTo(recording.latest().node("n1").orElseThrow().lost());
  }
}
