package hearsay.verify.simulation;

import static hearsay.engine.node.quorum.ConsistencyLevel.LINEARIZABLE;
import static hearsay.engine.node.quorum.ConsistencyLevel.MAJORITY;
import static hearsay.engine.node.quorum.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.verify.simulation.Schedule.Constraints;
import hearsay.verify.simulation.Schedule.Planned;
import hearsay.verify.simulation.ScheduledAction.Read;
import hearsay.verify.simulation.ScheduledAction.Write;
import hearsay.verify.simulation.history.Call;
import hearsay.verify.simulation.history.LinearizabilityChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumSimulationTest {
  private static final long STEP_NANOS = 3_000_000_000L;

  @Test
  @Tag("long")
  void randomSchedulesKeepEveryGuaranteeAndReachEveryTarget() {
    var batch = new SimulationBatch(Constraints.QUORUMS);
    long schedules = Long.getLong("schedules", Sweep.IS_WHOLE ? 3_000 : 300);

    Seeds.from(0, schedules).parallel().forEach(batch::run);

    assertThat(batch.report().failures()).isEmpty();
    assertThat(batch.report().missed()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "majority"})
  void theCheckerRejectsWeakerReadsWhereItAcceptsLinearizableOnes(String name) {
    var level = ConsistencyLevel.parse(name).orElseThrow();

    var seed =
        LongStream.range(0, 200)
            .filter(next -> !LinearizabilityChecker.findConflict(history(next, level)).isEmpty())
            .findFirst();

    assertThat(seed).isPresent();
    var history = history(seed.getAsLong(), LINEARIZABLE);
    assertThat(history).filteredOn(Call.Read.class::isInstance).hasSize(5);
    assertThat(LinearizabilityChecker.findConflict(history)).as("seed %s", seed).isEmpty();
  }

  /// Runs five healthy nodes that all make a majority write and a read at about the same time.
  private static List<Call> history(long seed, ConsistencyLevel level) {
    var settings = SimulationSettings.of(5, Rule.PN, false, seed);
    var actions = new ArrayList<Planned>();
    for (int i = 1; i <= settings.nodes(); i++) {
      actions.add(new Planned(settings.hopNanos(), new Write("n" + i, 1 << i, MAJORITY)));
      actions.add(new Planned(level.isLocal() ? settings.hopNanos() : 0, new Read("n" + i, level)));
    }
    var outcome = Simulation.run(new Schedule(settings, actions));
    assertThat(outcome.violation()).isEmpty();
    return outcome.history();
  }

  @Test
  void theRecordingOfAPartitionShowsEveryOutcome() {
    var steps =
        List.of(
            new ScheduledAction.Split(Set.of("n3")),
            new Write("n1", 1, MAJORITY),
            new Write("n3", 2, MAJORITY),
            new Read("n3", ONE),
            new Read("n3", MAJORITY),
            new ScheduledAction.HealAll(),
            new Read("n2", LINEARIZABLE));
    var actions =
        IntStream.range(0, steps.size()).mapToObj(i -> new Planned(i * STEP_NANOS, steps.get(i)));

    var outcome =
        Simulation.record(
            new Schedule(SimulationSettings.of(3, Rule.PN, true, 1), actions.toList()));

    var seen = ClusterFold.apply(ClusterSnapshot.EMPTY, outcome.entries()).requests();
    assertThat(outcome.violation()).isEmpty();
    assertThat(List.of(seen.confirmed(), seen.unknown(), seen.staleReads(), seen.failedReads()))
        .containsOnly(1L);
    assertThat(seen.lastRead("n2").orElseThrow().value().orElseThrow()).isEqualTo(3);
  }

  @Test
  @Tag("long")
  void aFailingScheduleShrinksToAFewActions() {
    var constraints = new Constraints(3, 3, null, InjectedBug.EARLY_ACK, true);
    var failing =
        LongStream.range(0, 100)
            .mapToObj(seed -> Schedule.generate(seed, constraints))
            .filter(schedule -> Simulation.run(schedule).violation().isPresent())
            .findFirst()
            .orElseThrow();

    var small = Shrinker.shrink(failing, () -> false);

    assertThat(small.actions()).hasSizeLessThan(6).anyMatch(it -> it.action() instanceof Write);
    assertThat(Simulation.run(small).violation()).isPresent();
  }
}
