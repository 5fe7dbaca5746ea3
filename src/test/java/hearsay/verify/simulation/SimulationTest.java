package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.EventText;
import hearsay.journal.verdict.Verdict;
import hearsay.verify.simulation.Schedule.Planned;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulationTest {
  private static final long SECOND = 1_000_000_000;

  /// `-Dschedules` sets another number.
  private static final long SCHEDULES = Long.getLong("schedules", Sweep.IS_WHOLE ? 10_000 : 300);

  @Test
  @Tag("long")
  void tenThousandSchedulesBreakNoLawAndReachAllDarkCorners() {
    var campaign = new SimulationBatch(Schedule.Constraints.NONE);

    Seeds.from(0, SCHEDULES).parallel().forEach(campaign::run);

    assertThat(campaign.report().failures()).isEmpty();
    assertThat(campaign.report().missed()).isEmpty();
  }

  @Test
  @Tag("long")
  void aSeedGivesTheSameRunAgainToTheLastByte() {
    for (long seed = 0; seed < 20; seed++) {
      var once = Simulation.record(Schedule.generate(seed, Schedule.Constraints.NONE)).entries();
      var again = Simulation.record(Schedule.generate(seed, Schedule.Constraints.NONE)).entries();

      assertThat(again.toString()).as("seed %d", seed).isEqualTo(once.toString());
    }
  }

  @Test
  void aFullDiskTakesNoOperationUntilItHasRoomAgain() {
    var deeds =
        List.of(
            new Planned(
                0, new ScheduledAction.InjectDiskFault("n1", ScheduledAction.DiskFault.FULL)),
            new Planned(SECOND, new ScheduledAction.Operate("n1", 1, 0)),
            new Planned(
                2 * SECOND,
                new ScheduledAction.InjectDiskFault("n1", ScheduledAction.DiskFault.FREED)),
            new Planned(3 * SECOND, new ScheduledAction.Operate("n1", 2, 0)));

    var outcome =
        Simulation.record(new Schedule(SimulationSettings.of(2, Rule.PN, true, 1), deeds));

    assertThat(outcome.violation()).isEmpty();
    assertThat(outcome.coverage()).containsEntry(CoveragePoint.DISK_FULL, 1);
    assertThat(outcome.entries())
        .extracting(JournalEntry::event)
        .contains(new JournalEvent.Warned("n1", Detail.of("card.disk.full")));
    assertThat(ClusterFold.apply(ClusterSnapshot.EMPTY, outcome.entries()).running())
        .allMatch(node -> node.state().asCounter().value().intValueExact() == 2);
  }

  @Test
  @Tag("long")
  void aCornerCountsOnlyWhereTheJournalShowsIt() {
    var shownBy =
        Map.of(
            CoveragePoint.TORN_LOG, Detail.of("log.cut_short").text(),
            CoveragePoint.COPIED_LOG, Detail.of("card.log.copy").text(),
            CoveragePoint.DISK_FULL, Detail.of("card.disk.full").text(),
            CoveragePoint.MACHINE_DOWN, Detail.of("card.power").text(),
            CoveragePoint.FRAME_FORGED, Detail.of("card.forged").text(),
            CoveragePoint.TREE_GRAFTED, " graft");
    var met = new HashSet<CoveragePoint>();

    // Among them runs with a rotten log, a log only suspected to be a copy, and joiners.
    for (long seed : List.of(3, 5, 16, 28, 30, 33, 42, 44, 73, 113)) {
      var outcome = Simulation.record(Schedule.generate(seed, Schedule.Constraints.NONE));
      var lines = outcome.entries().stream().map(entry -> EventText.line(entry.event())).toList();
      for (var corner : outcome.coverage().keySet()) {
        if (shownBy.get(corner) instanceof String words) {
          met.add(corner);
          assertThat(lines)
              .as("%s in seed %d", corner, seed)
              .anyMatch(line -> line.contains(words));
        }
      }
    }

    assertThat(met).isEqualTo(shownBy.keySet());
  }

  @Test
  void whatNobodyLeftCanKnowIsNamedAndAllElseCounts() {
    var settings = SimulationSettings.of(3, Rule.PN, false, 1);
    var deeds =
        List.of(
            new Planned(0, new ScheduledAction.Operate("n1", 5, 0)),
            new Planned(SECOND, new ScheduledAction.Split(Set.of("n2"))),
            new Planned(2 * SECOND, new ScheduledAction.Operate("n2", 0, 3)),
            new Planned(3 * SECOND, new ScheduledAction.Crash("n2")));

    var outcome = Simulation.run(new Schedule(settings, deeds));

    assertThat(outcome.violation()).isEmpty();
    assertThat(outcome.lost()).isEqualTo(3);
    assertThat(outcome.coverage()).containsKey(CoveragePoint.LOST_FOR_GOOD);
  }

  @Test
  void aRunThatIsWrittenDownIsAJournalLikeAnyOther() {
    var settings = SimulationSettings.of(4, Rule.PN, true, 7);
    var lossy = new LinkFaults(false, 0, 1_000_000, 0.5, 0.5, 0.5);
    var deeds =
        List.of(
            new Planned(0, new ScheduledAction.Disturb(new Link("n1", "n2"), lossy)),
            new Planned(1, new ScheduledAction.Operate("n1", 2, 0)),
            new Planned(SECOND, new ScheduledAction.Crash("n1")),
            new Planned(2 * SECOND, new ScheduledAction.Restart("n1")),
            new Planned(3 * SECOND, new ScheduledAction.Operate("n3", 1, 0)));

    var entries = Simulation.record(new Schedule(settings, deeds)).entries();

    var snapshot = Journal.recorded(ClusterSnapshot.EMPTY, entries).latest();
    assertThat(Verdict.of(snapshot)).isEqualTo(new Verdict.Converged(4, BigInteger.valueOf(3)));
    assertThat(snapshot.nodes()).hasSize(4);
  }

  @Test
  void amnesiaIsNotBlamedForWhatDiedWithTheLastNodeThatKnewIt() {
    var plain = SimulationSettings.of(2, Rule.PN, false, 1);
    var settings = plain.with(plain.topology(), InjectedBug.AMNESIA);
    var forgotten =
        List.of(
            new Planned(0, new ScheduledAction.Operate("n1", 1, 0)),
            new Planned(SECOND, new ScheduledAction.Split(Set.of("n1"))),
            new Planned(2 * SECOND, new ScheduledAction.Crash("n1")),
            new Planned(3 * SECOND, new ScheduledAction.Restart("n1")));
    Function<ScheduledAction, Optional<Violation>> then =
        deed -> {
          var deeds = new ArrayList<>(forgotten);
          deeds.add(new Planned(4 * SECOND, deed));
          return Simulation.run(new Schedule(settings, deeds)).violation();
        };

    assertThat(then.apply(new ScheduledAction.Crash("n2"))).isEmpty();
    assertThat(then.apply(new ScheduledAction.Operate("n1", 1, 0)))
        .map(Violation::invariant)
        .contains(Invariant.TOTAL);
  }

  @Test
  void whatTheFirstNodesKnowCountsAsAcknowledgedAndWhoJoinsHasToBeTold() {
    var plain = SimulationSettings.of(1, Rule.PN, false, 1).withSize(1, 3);
    var settings = plain.with(plain.topology(), InjectedBug.SUMS);

    var entries =
        Simulation.record(
                new Schedule(settings, List.of(new Planned(SECOND, new ScheduledAction.Join()))))
            .entries();

    assertThat(Verdict.of(ClusterFold.apply(ClusterSnapshot.EMPTY, entries)))
        .isEqualTo(new Verdict.Converged(2, BigInteger.valueOf(3)));
    assertThat(entries.stream().map(JournalEntry::event))
        .filteredOn(JournalEvent.NodeStarted.class::isInstance)
        .map(started ->
            ((JournalEvent.NodeStarted) started).state().asCounter().value().intValueExact())
        .containsExactly(3, 0);
  }

  @Test
  void aClickThatTheLogLostAndPeersBroughtBackIsNotCalledLost() {
    var deeds =
        List.of(
            new Schedule.Planned(1_000_000_000, new ScheduledAction.Operate("n1", 1, 0)),
            new Schedule.Planned(1_000_000_000, new ScheduledAction.Crash("n1")));
    var failing =
        LongStream.range(0, 100)
            .mapToObj(seed -> SimulationSettings.of(3, Rule.PN, true, seed))
            .map(settings ->
                new Schedule(settings.with(settings.topology(), InjectedBug.EARLY_ACK), deeds))
            .filter(schedule -> Simulation.run(schedule).violation().isPresent())
            .findFirst()
            .orElseThrow();

    var end = ClusterFold.apply(ClusterSnapshot.EMPTY, Simulation.demonstrate(failing));

    assertThat(Verdict.of(end)).isInstanceOf(Verdict.Converged.class);
  }
}
