package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ShrinkerTest {
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("long")
  void everyMistakeIsFoundSoonAndShrinksToAFewDeeds(InjectedBug mistake) {
    var wishes = new Schedule.Constraints(0, 0, null, mistake, false);
    var failing =
        LongStream.range(0, 300)
            .mapToObj(seed -> Schedule.generate(seed, wishes))
            .filter(schedule -> Simulation.run(schedule).violation().isPresent())
            .findFirst()
            .orElseThrow();

    var small = Shrinker.shrink(failing, () -> false);

    assertThat(small.actions()).hasSizeLessThanOrEqualTo(10);
    assertThat(Simulation.run(small).violation()).isPresent();
  }

  @Test
  void nodesToWhichNothingIsDoneAreLeftOutWhereverTheyStand() {
    var settings = SimulationSettings.of(7, Rule.PN, false, 1);
    var failing =
        new Schedule(
            settings.with(settings.topology(), InjectedBug.SUMS),
            List.of(
                new Schedule.Planned(1_000_000_000, new ScheduledAction.Operate("n4", 1, 0)),
                new Schedule.Planned(1_000_000_000, new ScheduledAction.Operate("n7", 1, 0))));

    var small = Shrinker.shrink(failing, () -> false);

    assertThat(small.settings().nodes()).isEqualTo(2);
    assertThat(small.actions())
        .map(planned -> planned.action().text())
        .containsExactlyInAnyOrder("n1 applies +1 −0", "n2 applies +1 −0");
  }

  @ParameterizedTest
  @CsvSource({"2010, EARLY_ACK, 1", "2048, AMNESIA, 2"})
  @Tag("long")
  void neitherLuckNorNodesThatOnlyComeKeepAClusterLarge(long seed, InjectedBug mistake, int nodes) {
    var failing = Schedule.generate(seed, new Schedule.Constraints(0, 0, null, mistake, false));

    var small = Shrinker.shrink(failing, () -> false);

    assertThat(Simulation.run(small).violation()).isPresent();
    assertThat(small.settings().nodes()).isEqualTo(nodes);
    assertThat(small.actions())
        .noneMatch(planned -> planned.action() instanceof ScheduledAction.Join);
  }
}
