package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.journal.steps.StepLog;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// In memory, one seed gives one journal. `-Djournals=100` tries that many seeds for each kind.
class MemoryHostTest {
  private static final int SEEDS = Integer.getInteger("journals", Sweep.IS_WHOLE ? 4 : 1);
  private static final int STEPS = 30;

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void oneSeedGivesOneJournal(RunKind kind) throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      assertThat(run(kind, seed)).as("seed %d", seed).containsExactlyElementsOf(run(kind, seed));
    }
  }

  /// Takes random steps, resumes the run before one of them, and takes more beside the old cluster.
  static List<JournalEntry> run(RunKind kind, long seed) throws IOException {
    var random = new SplittableRandom(seed * 31 + kind.ordinal());
    var settings =
        kind.settings()
            .withHost(new MemoryHost(seed))
            .withSeed(seed)
            .withManual(seed % 2 == 0)
            .withHopNanos(seed % 4 < 2 ? 0 : 60_000_000);
    try (var first = Cluster.start(settings)) {
      takeSteps(first, random);
      var steps = StepLog.of(first.journal());
      long position = steps.get(random.nextInt(steps.size())).begin();
      try (var second = Cluster.resume(first.journal(), position, settings)) {
        takeSteps(second, random);
        return Stream.of(first, second).flatMap(it -> Clusters.entries(it).stream()).toList();
      }
    }
  }

  private static void takeSteps(Cluster cluster, SplittableRandom random) throws IOException {
    var steps = new RandomSteps(cluster, random);
    for (int i = 0; i < STEPS; i++) {
      if (random.nextInt(5) == 0) {
        steps.disturb();
      } else {
        steps.takeOne();
      }
      if (random.nextBoolean()) {
        cluster.clock().scheduler().sleep(Duration.ofMillis(random.nextInt(600)));
      }
    }
  }

  @Test
  void updateSpreadsOnlyWhileTheTestWaits() throws IOException {
    var host = new MemoryHost();
    try (var cluster = Cluster.start(Clusters.settings(3).withHost(host))) {
      assertThat(cluster.operate("n1", 1)).isDone();
      assertThat(Clusters.value(cluster, "n2")).isZero();

      host.scheduler().sleep(Duration.ofSeconds(1));

      assertThat(Clusters.value(cluster, "n2")).isOne();
      assertThat(Verdict.of(cluster.journal().latest())).isInstanceOf(Verdict.Converged.class);
    }
  }

  // The next two orders must not be those of immutable sets and maps, which vary between JVMs.

  @Test
  void concurrentUpdatesAreMadeInTheOrderOfTheirNodes() throws IOException {
    try (var cluster = Cluster.start(Clusters.settings(12).withHost(new MemoryHost()))) {
      var updates = new HashMap<String, Operation>();
      cluster.nodes().forEach(node -> updates.put(node, Operation.of(1)));

      cluster.operateConcurrently(Map.copyOf(updates)).join();

      assertThat(Clusters.events(cluster, JournalEvent.OperationClicked.class))
          .map(JournalEvent.OperationClicked::node)
          .isEqualTo(cluster.nodes());
    }
  }

  @Test
  void linksAreRemovedInTheOrderOfTheirNodes() throws IOException {
    try (var cluster =
        Cluster.start(Clusters.settings(5).withManual(true).withHost(new MemoryHost()))) {
      cluster.nodes().forEach(cluster.manual()::send);

      cluster.setTopology(Topology.parse("line"));

      assertThat(Clusters.events(cluster, JournalEvent.FrameLost.class))
          .map(JournalEvent.FrameLost::link)
          .hasSize(12)
          .isSortedAccordingTo(NodeNames.LINK_ORDER);
    }
  }
}
