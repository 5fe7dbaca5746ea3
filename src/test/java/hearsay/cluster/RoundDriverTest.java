package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.Journal;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipCall;
import hearsay.journal.verdict.Settling;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RoundDriverTest {
  private static final GossipMode PUSH = GossipMode.of(GossipStyle.PUSH);
  private static final GossipMode PULL = GossipMode.of(GossipStyle.PULL);
  private static final GossipMode RUMOUR = new GossipMode(GossipStyle.PUSH, 1, 1);
  private static final Step UPDATE = new Step.Operate("n1", 1);
  private static final Step ROUND = new Step.Round(null);
  private static final Step MANUAL = new Step.SetManual(true);

  private final MemoryHost host = new MemoryHost();
  private Cluster cluster;

  private void start(int nodes, GossipMode mode, Step... steps) throws IOException {
    cluster =
        Cluster.start(
            ClusterSettings.of(nodes).withHopNanos(40_000_000).withGossipMode(mode).withHost(host));
    take(steps);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void take(Step... steps) throws IOException {
    for (var step : steps) {
      assertThat(StepRunner.perform(cluster, step)).isEmpty();
    }
  }

  /// Lets an hour of virtual time pass, if the cluster does not settle before.
  private ClusterSnapshot settled() {
    assertThat(host.scheduler().await(() -> Settling.isSettled(now()), Duration.ofHours(1)))
        .isTrue();
    return now();
  }

  private ClusterSnapshot now() {
    return cluster.journal().latest();
  }

  private List<Integer> curve() {
    return settled().rounds().curve().orElseThrow().informed();
  }

  @Test
  void aDeadRumourStaysDeadUntilPullRepairsIt() throws IOException {
    start(20, RUMOUR, UPDATE);
    assertThat(curve().getLast()).isLessThan(20);
    long end = cluster.journal().end();
    assertThat(host.scheduler().await(() -> cluster.journal().end() > end, Duration.ofSeconds(30)))
        .isFalse();

    take(new Step.SetGossip(PULL));

    assertThat(curve()).startsWith(1, 2).endsWith(20);
  }

  @Test
  void theTreeTakesOverAndGivesWayAgain() throws IOException {
    start(5, PUSH, UPDATE, new Step.SetGossip(GossipMode.TREE));
    assertThat(settled().isAgreed()).isTrue();
    assertThat(now().rounds().round()).isZero();

    take(new Step.SetGossip(PUSH), UPDATE);

    assertThat(curve()).isEqualTo(new GossipSimulation(PUSH, 5, 0).run(1).informed());
  }

  @ParameterizedTest
  @CsvSource({"PUSH, 2", "PUSH_PULL, 2", "PULL, 1"})
  void onlyAPullNeedsBothDirections(GossipStyle style, int reached) throws IOException {
    start(2, GossipMode.of(style), new Step.Cut(Set.of(new Link("n2", "n1"))), UPDATE, ROUND);

    assertThat(curve()).containsExactly(1, reached);
  }

  @Test
  void aCutLosesTheCallsOfTheRoundInProgress() throws IOException {
    start(2, PUSH, MANUAL, UPDATE, ROUND, new Step.Isolate("n2"));

    assertThat(curve()).containsExactly(1, 1);
    assertThat(now().rounds().calls())
        .containsExactly(
            Map.entry(
                new Link("n1", "n2"),
                new GossipCall(GossipCall.Progress.LOST, GossipCall.Progress.NONE)));
  }

  @Test
  void anyOtherStepComesAfterTheRoundEvenWhilePaused() throws IOException {
    start(2, PULL, MANUAL, UPDATE);
    cluster.time().pause();

    take(ROUND, new Step.Crash("n1"));

    assertThat(curve()).containsExactly(1, 2);
  }

  @Test
  void aRestartedNodeGetsTheVeryNextCall() throws IOException {
    start(
        2, PUSH, MANUAL, UPDATE, ROUND, new Step.Crash("n2"), ROUND, new Step.Restart("n2"), ROUND);

    assertThat(curve()).containsExactly(1, 2, 1, 2);
  }

  @Test
  void callsFollowTheTopology() throws IOException {
    start(4, new GossipMode(GossipStyle.PUSH, 2, 0), new Step.Rewire(Topology.LINE), UPDATE);

    assertThat(curve()).containsExactly(1, 2, 3, 4);
  }

  @Test
  void nobodyIsUpToDateAfterConcurrentUpdates() throws IOException {
    start(2, PUSH, UPDATE, new Step.Operate("n2", 5));

    assertThat(curve()).containsExactly(0, 2);
  }

  @Test
  void aTimeStepLastsOneRound() throws IOException {
    start(5, PULL, UPDATE);

    assertThat(cluster.time().step(_ -> {})).isTrue();

    assertThat(host.scheduler().await(() -> now().isPaused(), Duration.ofMinutes(1))).isTrue();
    assertThat(now().rounds().round()).isOne();
    assertThat(now().rounds().isOpen()).isFalse();
  }

  @Test
  @Tag("long")
  void eachStepGetsAThousandRounds() throws IOException {
    start(2, PUSH, new Step.Lose(0.999_999, Set.of()), UPDATE);
    assertThat(settled().rounds().round()).isEqualTo(1_000);
    assertThat(Settling.isGossipOver(now())).isFalse();

    take(new Step.Heal(Set.of()));

    assertThat(curve()).hasSize(1_002).endsWith(1, 2);
  }

  static Stream<Step> unsuitableSteps() {
    return Stream.of(
        new Step.Round("n1"),
        new Step.Merge("n1", "n2", 1),
        new Step.Send("n1", "m1", null),
        new Step.SetConsistency(Consistency.MAJORITY),
        new Step.SetGossip(GossipMode.TREE));
  }

  @ParameterizedTest
  @MethodSource("unsuitableSteps")
  void aRefusedStepLeavesNoTrace(Step step) throws IOException {
    start(13, PUSH, MANUAL);
    long end = cluster.journal().end();

    assertThatIllegalArgumentException().isThrownBy(() -> take(step));

    assertThat(cluster.journal().end()).isEqualTo(end);
  }

  @Test
  void manualModeOutlastsAChangeOfStyleWhichWaitingMessagesPrevent() throws IOException {
    start(2, PUSH, MANUAL, new Step.SetGossip(GossipMode.TREE), UPDATE);
    assertThatIllegalArgumentException().isThrownBy(() -> take(new Step.SetGossip(PULL)));

    take(new Step.Drop("m1", "n2"), new Step.SetGossip(PULL));

    assertThat(curve()).containsExactly(1);
    assertThat(now().rounds().isManual()).isTrue();
  }

  @Test
  @Tag("long")
  void aRecordingHoldsTheRoundsEvenIfItBeginsInsideOne(@TempDir Path folder) throws Exception {
    start(
        5,
        RUMOUR,
        MANUAL,
        UPDATE,
        ROUND,
        ROUND,
        ROUND,
        ROUND,
        new Step.SetGossip(PULL),
        new Step.Isolate("n5"),
        ROUND);
    var inside = now();
    var end = settled();
    var tail =
        Journal.recorded(inside, cluster.journal().read(inside.position(), Integer.MAX_VALUE));

    for (var journal : List.of(cluster.journal(), tail)) {
      var file = folder.resolve("rounds.hearsay");
      RecordingFile.write(file, new Recording(journal, List.of(), Map.of(), 0), _ -> {});

      assertThat(RecordingFile.read(file, _ -> {}).journal().latest().rounds())
          .isEqualTo(end.rounds());
    }
  }
}
