package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Hindsight;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The picture foretells: a dot in ink will change its receiver, a verdict stands until somebody
/// acts, what is lost stays lost. `-Dpictures=5000` tries so many runs under each rule.
@Tag("long")
class PictureTest {
  private static final int RUNS = Integer.getInteger("pictures", Sweep.IS_WHOLE ? 16 : 4);

  /// Nodes that add up flood each other; the beginning shows it.
  private static final int MAX_ENTRIES = 2_000;

  private static final Set<Class<?>> UNSEEN =
      Set.of(
          ScheduledAction.Replay.class,
          ScheduledAction.InjectDiskFault.class,
          ScheduledAction.Stall.class);

  @ParameterizedTest
  @CsvSource({
    "PN, NONE", "VERSIONED, NONE", "PN, ADDITION", "PN, SUMS",
    "PN, CLOCK", "PN, SILENCE", "PN, EARLY_ACK", "PN, AMNESIA"
  })
  void nothingThatThePictureSaysIsRefutedByWhatHappensNext(Rule rule, InjectedBug mistake) {
    var most = mistake == InjectedBug.ADDITION ? 3 : 5;
    for (var seed = 0; seed < RUNS; seed++) {
      var schedule =
          foreseeable(
              Schedule.generate(seed, new Schedule.Constraints(2, most, rule, mistake, false)));
      var entries = Simulation.demonstrate(schedule).stream().limit(MAX_ENTRIES).toList();

      assertThat(Hindsight.refuted(entries)).as("seed %d", seed).isEmpty();
    }
  }

  /// Without what no picture knows beforehand: clocks that run apart, forgers, spoilt disks, and
  /// frames that have passed a cut and wait in a stalled node.
  private static Schedule foreseeable(Schedule drawn) {
    var its = drawn.settings();
    return new Schedule(
        new SimulationSettings(
            its.seed(),
            its.nodes(),
            its.topology(),
            its.rule(),
            its.isLogged(),
            its.hopNanos(),
            its.syncIntervalNanos(),
            its.failsSilently(),
            0,
            its.diskNanos(),
            0,
            its.bug()),
        drawn.actions().stream()
            .filter(next -> !UNSEEN.contains(next.action().getClass()))
            .toList());
  }
}
