package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.journal.verdict.Settling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The result of rounds depends only on the seed and the steps.
@Tag("long")
class RoundsPropertyTest {
  private static final int NODES = 7;

  private enum Pacing {
    WAIT,
    SKIP,
    RESUME
  }

  static LongStream seeds() {
    return Seeds.from(1, Integer.getInteger("seeds", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sweep.Sample(every = 6)
  void socketsSkippedDelaysAndResumingChangeNothing(long seed) throws IOException {
    var settings = settings(seed);
    var steps = steps(settings, /* hasLoss= */ false);
    var expected = play(settings.withHost(new MemoryHost()), steps, Pacing.WAIT);

    assertThat(play(settings.withHost(new MemoryHost()), steps, Pacing.RESUME)).isEqualTo(expected);
    assertThat(play(settings, steps, Pacing.SKIP)).isEqualTo(expected);
    assertThat(play(settings.withHopNanos(0), steps, Pacing.WAIT)).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sweep.Sample(every = 6)
  void theSameMessagesAreLostAtAnyPace(long seed) throws IOException {
    var settings = settings(seed);
    var steps = steps(settings, /* hasLoss= */ true);
    var expected = play(settings.withHost(new MemoryHost()), steps, Pacing.WAIT);

    assertThat(play(settings, steps, Pacing.SKIP)).isEqualTo(expected);
    assertThat(play(settings.withHopNanos(0), steps, Pacing.WAIT)).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sweep.Sample(every = 6)
  void everyRoundEndsWhateverInterruptsIt(long seed) throws IOException {
    var settings = settings(seed).withManual(false).withHopNanos(seed % 3 * 1_000_000);
    try (var cluster = Cluster.start(settings)) {
      for (var step : steps(settings, /* hasLoss= */ true)) {
        StepRunner.perform(cluster, step);
      }
      for (var step :
          List.of(
              new Step.Rewire(Topology.MESH),
              new Step.Heal(Set.of()),
              new Step.SetGossip(GossipMode.of(GossipStyle.PULL)))) {
        StepRunner.perform(cluster, step);
      }
      awaitSettled(cluster);

      assertThat(cluster.journal().latest().isAgreed()).isTrue();
    }
  }

  private static ClusterSettings settings(long seed) {
    return new ClusterSettings(
            NODES, seed % 4 == 0 ? Rule.VERSIONED : Rule.PN, Topology.MESH, 600_000_000, seed)
        .withGossipMode(GossipMode.of(GossipStyle.PUSH))
        .withManual(true)
        .withLog(seed % 5 == 0);
  }

  private static List<Step> steps(ClusterSettings settings, boolean hasLoss) {
    var random = new Random(settings.seed());
    var steps = new ArrayList<Step>();
    while (steps.size() < 60) {
      var node = "n" + random.nextInt(1, NODES + 1);
      steps.add(
          switch (random.nextInt(20)) {
            case 0, 1, 2 -> new Step.Operate(node, 1);
            case 3 -> new Step.Crash(node);
            case 4 -> new Step.Reset(node);
            case 5 -> new Step.Isolate(node);
            case 6 -> new Step.Heal(Set.of());
            case 7 ->
                random.nextBoolean()
                    ? new Step.Join(1)
                    : new Step.Rewire(random.nextBoolean() ? Topology.RING : Topology.MESH);
            case 8 ->
                new Step.SetGossip(
                    new GossipMode(
                        GossipStyle.IN_ROUNDS.get(random.nextInt(3)), random.nextInt(1, 4), 0));
            case 9 ->
                new Step.SetGossip(
                    new GossipMode(
                        GossipStyle.PUSH,
                        1,
                        settings.rule() == Rule.PN ? random.nextInt(1, 4) : 0));
            case 10 ->
                hasLoss
                    ? new Step.Lose(0.4, Set.of())
                    : new Step.SetFaults(
                        List.of(
                            new Step.SetFaults.Group(
                                Set.of(), new LinkFaults(false, 0, 2_000_000, 0, 0.3, 0.3))));
            default -> new Step.Round(null);
          });
    }
    return steps;
  }

  /// Describes the cluster after each step.
  private static List<String> play(ClusterSettings settings, List<Step> steps, Pacing pacing)
      throws IOException {
    var states = new ArrayList<String>();
    var cluster = Cluster.start(settings);
    try {
      for (var step : steps) {
        if (pacing == Pacing.RESUME) {
          try (var old = cluster) {
            cluster = Cluster.resume(old.journal(), old.journal().end(), settings);
          }
        }
        StepRunner.perform(cluster, step);
        if (pacing == Pacing.SKIP) {
          cluster.rounds().finishRound();
        }
        awaitSettled(cluster);
        var now = cluster.journal().latest();
        var rounds = now.rounds();
        states.add(
            List.of(
                    step,
                    now.running().stream().map(it -> it.state().asCounter().value()).toList(),
                    new TreeMap<>(rounds.uselessRounds()),
                    rounds.curve().map(SpreadCurve::informed),
                    rounds.curve().map(it -> it.last().messages()))
                .toString());
      }
      return states;
    } finally {
      cluster.close();
    }
  }

  private static void awaitSettled(Cluster cluster) {
    assertThat(
            cluster
                .settings()
                .host()
                .scheduler()
                .await(() -> Settling.isSettled(cluster.journal().latest()), Duration.ofMinutes(1)))
        .isTrue();
  }
}
