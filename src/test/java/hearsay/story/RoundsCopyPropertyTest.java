package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.Journal;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.steps.StepLog;
import hearsay.journal.verdict.Settling;
import hearsay.run.StoryRecorder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Copies random runs in rounds as stories. Each run grows under the tree, switches, is interrupted
/// during its automatic rounds, and goes back once.
@Tag("long")
class RoundsCopyPropertyTest {
  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCopyHasTheSameCurves(int seed) throws Exception {
    var run = randomRun(new SplittableRandom(seed));

    var text = StoryWriter.of(run, run.end());
    var copy =
        StoryRecorder.record(
            Story.parse(text.line()), ClusterSettings.of(1).withHost(new MemoryHost()));

    assertThat(curves(copy.journal())).as(text.line()).isEqualTo(curves(run));
    assertThat(text.dependsOnTiming()).as(text.line()).isFalse();
  }

  /// Leaves out which calls were useful, because that depends on the order of arrival.
  private static List<String> curves(Journal journal) {
    return journal.latest().rounds().curves().stream()
        .flatMap(curve -> curve.points().stream())
        .map(it -> it.informed() + " after " + it.messages())
        .toList();
  }

  private static Journal randomRun(SplittableRandom random) throws IOException {
    var settings =
        ClusterSettings.of(5)
            .withHost(new MemoryHost(random.nextLong()))
            .withSeed(random.nextLong())
            .withHopNanos(10_000_000)
            .withTopology(pick(List.of(Topology.values()), random));
    Journal first;
    try (var cluster = Cluster.start(settings)) {
      if (random.nextBoolean()) {
        StepRunner.perform(cluster, new Step.Operate("n1", 1));
        awaitRounds(cluster, 1);
      }
      StepRunner.perform(cluster, new Step.Join(random.nextInt(1, 16)));
      awaitRounds(cluster, 1);
      StepRunner.perform(cluster, randomGossip(random));
      act(cluster, random);
      first = cluster.journal().recordedUntil(cluster.journal().end());
    }
    long back = StepLog.of(first).reversed().get(random.nextInt(3)).begin();
    try (var cluster = Cluster.resume(first, back, settings)) {
      act(cluster, random);
      cluster.rounds().finishGossip();
      return cluster.journal().recordedUntil(cluster.journal().end());
    }
  }

  private static void act(Cluster cluster, SplittableRandom random) throws IOException {
    for (int step = 0; step < 8; step++) {
      StepRunner.perform(cluster, randomStep(cluster, random));
      awaitRounds(cluster, random.nextInt(5));
      cluster.rounds().finishRound(); // a cut during a round would depend on timing
    }
  }

  /// Waits until so many rounds have begun, or the gossip has settled.
  private static void awaitRounds(Cluster cluster, int count) {
    var journal = cluster.journal();
    assertThat(
            cluster
                .settings()
                .host()
                .scheduler()
                .await(
                    () ->
                        journal.latest().rounds().sinceStep() >= count
                            || Settling.isSettled(journal.latest()),
                    Duration.ofMinutes(1)))
        .isTrue();
  }

  private static Step randomStep(Cluster cluster, SplittableRandom random) {
    var node = pick(cluster.nodes(), random);
    if (!cluster.isRunning(node)) {
      return random.nextInt(3) == 0 ? new Step.Erase(node) : new Step.Restart(node);
    }
    return switch (random.nextInt(12)) {
      case 0 -> randomGossip(random);
      case 1 -> new Step.SetManual(random.nextBoolean());
      case 2 -> new Step.Round(null);
      case 3 -> new Step.Crash(node);
      case 4 -> new Step.Isolate(node);
      case 5 -> new Step.Heal(Set.of());
      case 6 -> new Step.Join(2);
      case 7 -> new Step.Leave(node);
      case 8 -> new Step.Reset(node);
      default -> new Step.Operate(node, 1);
    };
  }

  private static Step randomGossip(SplittableRandom random) {
    var style = pick(GossipStyle.IN_ROUNDS, random);
    return new Step.SetGossip(
        new GossipMode(
            style, random.nextInt(1, 3), style == GossipStyle.PUSH ? random.nextInt(3) : 0));
  }

  private static <T> T pick(List<T> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
