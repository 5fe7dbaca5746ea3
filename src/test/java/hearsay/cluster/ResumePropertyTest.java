package hearsay.cluster;

import static hearsay.cluster.RunFacts.events;
import static hearsay.cluster.RunFacts.facts;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Resuming a random manual run before any step, and taking the remaining steps, gives the same
/// run. `-Dresumes=100` tries that many seeds for each setup.
@Tag("long")
class ResumePropertyTest {
  private static final int SEEDS = Integer.getInteger("resumes", 2);
  private static final int STEPS = 45;

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void resumingBeforeAnyStepGivesTheSameRun(RunKind setup) throws Exception {
    for (long seed : Seeds.from(0, SEEDS).toArray()) {
      check(setup, seed);
    }
  }

  private void check(RunKind setup, long seed) throws Exception {
    var random = new SplittableRandom(seed * 31 + setup.ordinal());
    Journal original;
    try (var cluster = Cluster.start(setup.settings())) {
      var steps = new RandomSteps(cluster, random);
      for (int i = 0; i < STEPS; i++) {
        steps.takeOne();
      }
      original = cluster.journal();
    }
    var steps = StepLog.of(original);
    int first = random.nextInt(steps.size());
    int second = random.nextInt(first, steps.size());
    var run =
        "%s, seed %d: %s".formatted(setup, seed, steps.stream().map(TakenStep::step).toList());

    var once = continued(original, steps, first, original, run);
    var twice = continued(once, StepLog.of(once), second, original, run);
    continued(reloaded(twice), StepLog.of(twice), random.nextInt(steps.size()), original, run);
  }

  /// Resumes `past` before a step, and compares each later moment with that of the original run.
  private static Journal continued(
      Journal past, List<TakenStep> steps, int from, Journal original, String run)
      throws IOException {
    var expected = StepLog.of(original);
    long position = steps.get(from).begin();
    try (var cluster = Cluster.resume(past, position, ClusterSettings.of(1))) {
      var journal = cluster.journal();
      assertThat(events(journal, position)).isEqualTo(events(past, position));
      assertThat(journal.entry(position).event()).isInstanceOf(JournalEvent.Continued.class);
      var before = past.snapshotAt(position);
      before
          .nodes()
          .forEach((name, node) -> assertThat(cluster.state(name)).isEqualTo(node.state()));
      assertThat(actors(journal.latest())).isEqualTo(actors(before));
      assertThat(facts(journal, journal.latest())).as(run).isEqualTo(facts(past, before));
      var moment = ClusterSnapshot.EMPTY;
      for (int i = from; i < steps.size(); i++) {
        var where = "resumed before step %d, at step %d (%s) of %s";
        var step = expected.get(i);
        StepRunner.perform(cluster, step.step());
        moment = original.snapshotAt(step.end(), moment);
        assertThat(facts(journal, journal.latest()))
            .as(where, from, i, step.step(), run)
            .isEqualTo(facts(original, moment));
      }
      assertThat(StepLog.of(journal))
          .map(TakenStep::step)
          .isEqualTo(expected.stream().map(TakenStep::step).toList());
      assertThat(Clusters.events(cluster, JournalEvent.FrameSent.class))
          .map(JournalEvent.FrameSent::frame)
          .doesNotHaveDuplicates();
      assertThat(Clusters.events(cluster, JournalEvent.OperationClicked.class))
          .map(JournalEvent.OperationClicked::batch)
          .doesNotHaveDuplicates();
      return journal;
    }
  }

  private Journal reloaded(Journal journal) throws Exception {
    var file = folder.resolve("run.hearsay");
    RecordingFile.write(file, new Recording(journal, List.of(), Map.of(), 0), _ -> {});
    return RecordingFile.read(file, _ -> {}).journal();
  }

  private static Map<String, ActorId> actors(ClusterSnapshot at) {
    return at.nodes().values().stream()
        .collect(Collectors.toMap(NodeSnapshot::name, NodeSnapshot::actor));
  }
}
