package hearsay.verify.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import hearsay.Sweep;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.verify.simulation.scale.GossipSimulation.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GossipSimulationTest {
  @Test
  void theMeanCurvePadsShorterRunsWithTheirLastValue() {
    var slowest = new Outcome(2, List.of(1, 2, 2, 4), 8, 16);
    var sum = new GossipMeans.Sum(4, new Outcome(1, List.of(1, 2, 2), 3, 4));
    sum.add(slowest);
    sum.add(new Outcome(3, List.of(1, 2, 3, 3, 3), 12, 19));
    sum.add(new Outcome(4, List.of(1, 1), 1, 1));

    assertThat(sum.means())
        .isEqualTo(
            new GossipMeans(1.5, 0.375, 1.5, 2.5, List.of(1.0, 1.75, 2.0, 2.5, 2.5), slowest));
  }

  @Test
  void runsUseConsecutiveSeeds() {
    var simulation = new GossipSimulation(GossipMode.of(GossipStyle.PULL), 30, 0.2);
    var sum = new GossipMeans.Sum(30, simulation.run(7));
    sum.add(simulation.run(8));
    sum.add(simulation.run(9));

    assertThat(simulation.means(7, 3)).isEqualTo(sum.means());
  }

  /// Table 1 of Demers et al. 1987.
  @Tag("long")
  @ParameterizedTest
  @CsvSource({"1, 0.18, 1.7, 16.8", "2, 0.037, 3.3, 16.9"})
  void stoppingMatchesThePaper(int k, double residue, double traffic, double rounds) {
    var means = new GossipSimulation(new GossipMode(GossipStyle.PUSH, 1, k), 1000, 0).means(1, 200);

    assertThat(means.residue()).isCloseTo(residue, withinPercentage(15));
    assertThat(means.traffic()).isCloseTo(traffic, within(0.1));
    assertThat(means.rounds()).isCloseTo(rounds, within(0.5));
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "5, 0, 4.0, 3.4, 2.4",
    "30, 0, 9.2, 7.5, 5.0",
    "100, 0, 12.4, 9.8, 6.5",
    "1000, 0, 18.0, 13.7, 9.1",
    "100, 0.3, 16.6, 20.7, 10.4"
  })
  @Sweep.Sample(every = 2)
  void meanRoundsMatchAnIndependentModel(
      int nodes, double loss, double push, double pull, double pushPull) {
    assertThat(rounds(GossipStyle.PUSH, nodes, loss)).isCloseTo(push, withinPercentage(3));
    assertThat(rounds(GossipStyle.PULL, nodes, loss)).isCloseTo(pull, withinPercentage(3));
    assertThat(rounds(GossipStyle.PUSH_PULL, nodes, loss)).isCloseTo(pushPull, withinPercentage(3));
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"5, 0.5", "30, 0.73", "100, 0.88"})
  void pullWinsOnlySomeRaces(int nodes, double share) {
    var push = new GossipSimulation(GossipMode.of(GossipStyle.PUSH), nodes, 0);
    var pull = new GossipSimulation(GossipMode.of(GossipStyle.PULL), nodes, 0);

    long wins =
        IntStream.range(0, 1000)
            .filter(seed -> pull.run(seed).rounds() < push.run(seed).rounds())
            .count();

    assertThat(wins / 1000.0).isCloseTo(share, within(0.05));
  }

  /// The scale lab says so.
  @Test
  void atTheSameFanoutPushIsAboutAsFastAsFlooding() {
    var mode = new GossipMode(GossipStyle.PUSH, Dissemination.HEARSAY.fanout(), 0);

    assertThat(new GossipSimulation(mode, 1000, 0).means(1, 5).rounds())
        .isCloseTo(Dissemination.HEARSAY.theory(1000), within(1.0));
  }

  private static double rounds(GossipStyle style, int nodes, double loss) {
    return new GossipSimulation(GossipMode.of(style), nodes, loss)
        .means(1, 100_000 / nodes)
        .rounds();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 10, 20, 30, 50, 100})
  void theDefaultSeedShowsWhatUsuallyHappens(int nodes) {
    var push = new GossipSimulation(GossipMode.of(GossipStyle.PUSH), nodes, 0).run(1);
    var pull = new GossipSimulation(GossipMode.of(GossipStyle.PULL), nodes, 0).run(1);
    var rumour = new GossipSimulation(new GossipMode(GossipStyle.PUSH, 1, 1), nodes, 0).run(1);

    assertThat(pull.rounds()).isLessThan(push.rounds());
    assertThat(rumour.informed().getLast()).isLessThan(nodes);
  }
}
