package hearsay.cluster;

import static hearsay.cluster.Clusters.eventually;
import static hearsay.cluster.Clusters.openFlights;
import static hearsay.cluster.Clusters.running;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever happens to a cluster: once all links are healed, every running node ends at exactly the
/// acknowledged total, less only what no survivor had heard when its node crashed, and the verdict
/// lists that by name.
@Tag("long")
class ClusterPropertyTest {
  private static final int ACTIONS = 120;

  @ParameterizedTest(name = "{0}, seed {1}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 11, 12, 13, 14, 15, 16, 17})
  void healedClustersAgreeOnAllThatWasAcknowledgedAndHeard(long seed) throws IOException {
    var random = new SplittableRandom(seed);
    var topologies = Topology.values();
    var settings =
        new ClusterSettings(
            3 + random.nextInt(5),
            Rule.PN,
            topologies[random.nextInt(topologies.length)],
            random.nextInt(2) * 3_000_000L,
            seed);
    var cluster = Cluster.start(settings);
    try (cluster) {
      var chaos = new Chaos(cluster, random);
      for (var i = 0; i < ACTIONS; i++) {
        chaos.act();
      }

      cluster.linkEditor().healAll();

      eventually()
          .untilAsserted(() -> {
            chaos.assertAllAgree();
            assertThat(Verdict.of(cluster.journal().latest())).isEqualTo(chaos.expectedVerdict());
          });
      chaos.assertExact();
      assertThat(running(cluster)).isNotEmpty();
    }
    eventually().untilAsserted(() -> assertThat(openFlights(cluster)).isEmpty());
  }

  /// However many crash and whenever, all of them at once too: with logs, healed and restarted,
  /// they hold all that was acknowledged.
  @ParameterizedTest(name = "{0}, seed {1}")
  @ValueSource(longs = {31, 32, 33, 34, 35, 36})
  void withLogsNothingAcknowledgedIsEverLost(long seed) throws IOException {
    var random = new SplittableRandom(seed);
    var topologies = Topology.values();
    var settings =
        new ClusterSettings(
                3 + random.nextInt(4),
                Rule.PN,
                topologies[random.nextInt(topologies.length)],
                random.nextInt(2) * 3_000_000L,
                seed)
            .withLog(true);
    var cluster = Cluster.start(settings);
    try (cluster) {
      var chaos = new Chaos(cluster, random);
      for (var i = 0; i < ACTIONS; i++) {
        chaos.act();
        if (random.nextInt(30) == 0) {
          chaos.crashAll();
          chaos.restartAll();
        }
      }

      chaos.crashAll();
      chaos.restartAll();
      cluster.linkEditor().healAll();

      eventually()
          .untilAsserted(() -> {
            chaos.assertNothingLost();
            assertThat(Verdict.of(cluster.journal().latest()))
                .isEqualTo(
                    new Verdict.Converged(
                        cluster.nodes().size(), cluster.state("n1").asCounter().value()));
          });
    }
    eventually().untilAsserted(() -> assertThat(openFlights(cluster)).isEmpty());
  }

  /// Part 0 promises less, but frames and verdicts must still be kept in order.
  @ParameterizedTest(name = "{0}, seed {1}, log {2}")
  @CsvSource({
    "21, false", "22, false", "23, false", "24, false",
    "25, true", "26, true", "27, true", "28, true"
  })
  void underPart0HealedClustersAgreeOrAreSeenToBeStuck(long seed, boolean isLogged)
      throws IOException {
    var random = new SplittableRandom(seed);
    var settings = new ClusterSettings(4, Rule.VERSIONED, Topology.MESH, 0, seed).withLog(isLogged);
    var cluster = Cluster.start(settings);
    try (cluster) {
      var chaos = new Chaos(cluster, random);
      for (var i = 0; i < ACTIONS; i++) {
        chaos.act();
      }

      cluster.linkEditor().healAll();

      eventually().until(() -> isSettledAsStatesSay(cluster));
    }
    eventually().untilAsserted(() -> assertThat(openFlights(cluster)).isEmpty());
  }

  private static BigInteger sum(Map<String, Tally> operations) {
    return BigInteger.valueOf(
        operations.values().stream().mapToLong(its -> its.increments() - its.decrements()).sum());
  }

  /// Judges the states anew, by hand: all equal and the sum right, all equal, or the same version
  /// with different counters.
  private static boolean isSettledAsStatesSay(Cluster cluster) {
    var now = cluster.journal().latest();
    var states = now.running().stream().map(NodeSnapshot::state).distinct().toList();
    var versions = states.stream().map(ReplicaState::version).distinct().toList();
    var said = states.getFirst().asCounter().value();
    var acknowledged = now.operations().value();
    boolean isWrong = !said.equals(acknowledged);
    return switch (Verdict.of(now)) {
      case Verdict.Converged(int nodes, var value) ->
          states.size() == 1 && !isWrong && value.equals(said) && nodes == now.running().size();
      case Verdict.AgreeButWrong(var claimed, var all, var lost) ->
          states.size() == 1
              && claimed.equals(said)
              && all.equals(acknowledged)
              && (isWrong || !lost.isEmpty());
      case Verdict.Stuck(var version, var counters) ->
          versions.equals(List.of(version))
              && counters.size() == states.size()
              && counters.size() > 1;
      case Verdict.HeldOnlyByCrashed(var held, var lost) ->
          states.size() == 1
              && !now.down().isEmpty()
              && said.add(sum(held)).add(sum(lost)).equals(acknowledged);
      case Verdict.Spreading _,
          Verdict.Stalled _,
          Verdict.Partitioned _,
          Verdict.AgreeWithExternal _,
          Verdict.LostToAmnesia _,
          Verdict.Diverged _,
          Verdict.Overcounted _,
          Verdict.Miscounted _,
          Verdict.LostWithCrash _,
          Verdict.NoneRunning _,
          Verdict.NotChecked _,
          Verdict.AwaitingPeers _,
          Verdict.Full _,
          Verdict.StoppedByError _ ->
          false;
      case Verdict.OfCart _, Verdict.CounterDiverged _, Verdict.MergeFailed _ ->
          throw new AssertionError("not a counter");
    };
  }
}
