package hearsay.verify.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.net.transport.ManualClock;
import hearsay.verify.maelstrom.Trial.Fault;
import hearsay.verify.maelstrom.Trial.Plan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Maelstrom's workloads in virtual time, under its faults and some that it lacks.
/// `-Dhearsay.maelstrom.seeds=1000` for a long run.
@Tag("long")
class WorkloadTest {
  private static final int SEEDS = Integer.getInteger("hearsay.maelstrom.seeds", 10);

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource
  void allNodesEndAtWhatWasAcknowledged(Fault fault) {
    for (var seed = 1; seed <= SEEDS; seed++) {
      var logs = fault == Fault.KILL ? directory.resolve("seed" + seed) : null;
      var trial = trial(fiveNodes(seed % 2 == 0, fault), 30, logs, seed, null);

      var problems = trial.run();

      assertThat(problems).as("seed %d", seed).isEmpty();
      assertThat(trial.history()).hasSizeGreaterThan(100);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aPlantedBugIsFound(Flaw flaw) {
    var problems = trial(fiveNodes(true, Fault.NONE), 30, null, 1, flaw).run();

    assertThat(problems).isNotEmpty();
  }

  /// 25 nodes that are 100 ms apart, 100 operations a second for 20 seconds.
  @ParameterizedTest
  @CsvSource({"30, 13, 400, 600", "150, 6, 1000, 2000"})
  void newsIsEverywhereSoonForFewMessages(
      int gatherMillis, double messages, long medianMillis, long mostMillis) {
    var length = Duration.ofSeconds(20);
    var plan = new Plan(25, false, Duration.ofMillis(100), 100, length, Fault.NONE);
    var trial = trial(plan, gatherMillis, null, 1, null);

    var problems = trial.run();

    var millis = trial.spread().nanosUntilAll().stream().map(nanos -> nanos / 1_000_000).toList();
    System.out.printf(
        "gather %d ms: %.2f messages an operation; everywhere after %d ms (median), %d ms (most)%n",
        gatherMillis,
        trial.messagesPerOperation(),
        millis.get(millis.size() / 2),
        millis.getLast());
    assertThat(problems).isEmpty();
    assertThat(millis).hasSizeGreaterThan(800);
    assertThat(trial.messagesPerOperation()).isLessThanOrEqualTo(messages);
    assertThat(millis.get(millis.size() / 2)).isLessThanOrEqualTo(medianMillis);
    assertThat(millis.getLast()).isLessThanOrEqualTo(mostMillis);
  }

  private static Plan fiveNodes(boolean isGrowing, Fault fault) {
    return new Plan(5, isGrowing, Duration.ofMillis(10), 10, Duration.ofSeconds(30), fault);
  }

  private static Trial trial(
      Plan plan, long gatherMillis, @Nullable Path logs, long seed, @Nullable Flaw flaw) {
    var clock = new ManualClock();
    var settings = new MaelstromSettings(200_000_000L, gatherMillis * 1_000_000L);
    var nodes = new InProcess(settings, clock, new SplittableRandom(seed), logs);
    return new Trial(
        plan,
        clock,
        time -> clock.advance(time.toNanos()),
        flaw == null ? nodes : flaw.in(nodes),
        seed);
  }
}
