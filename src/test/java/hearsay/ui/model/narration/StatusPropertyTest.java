package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.inside.InsideClaim;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.verify.simulation.Schedule;
import hearsay.verify.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays simulated runs with quorums, crashes and partitions through the status bar.
@Tag("long")
class StatusPropertyTest {
  private static final int RUNS = Integer.getInteger("schedules", 24);
  private static final int SEEK_EVERY = 97;

  private final Set<Class<?>> seen = new HashSet<>();

  @Test
  void everyClaimHoldsAndNoTwoContradictEachOther() {
    playSeeds(2);
  }

  @Test
  @Sweep.WholeOnly
  void everyKindOfClaimHoldsInManyRuns() {
    playSeeds(RUNS);

    assertThat(seen)
        .contains(
            Convergence.class,
            ClusterClaim.NoQuorum.class,
            ClusterClaim.CountedAnyway.class,
            ClusterClaim.Unsatisfied.class,
            ClusterClaim.RequestStatus.class,
            ClusterClaim.Down.class,
            ClusterClaim.Counts.class,
            CounterClaim.Arrival.class,
            CounterClaim.Maxima.class,
            CounterClaim.Merged.class,
            ClusterClaim.Narrated.class,
            ClusterClaim.Restarted.class);
  }

  @Test
  void everyClaimOfTheInsideStageHolds() throws IOException {
    for (int seed = 0; seed < RUNS / 3; seed++) {
      var rule = seed % 2 == 0 ? Rule.PN : Rule.VERSIONED;
      var constraints = new Schedule.Constraints(3, 6, rule, InjectedBug.NONE, false);
      var entries = Simulation.record(Schedule.generate(seed, constraints)).entries();
      seen.addAll(InsideClaimChecker.checkAll(Journal.recorded(ClusterSnapshot.EMPTY, entries)));
    }
    // Those runs always have news, so only idle nodes get an exchange told that changes nothing.
    var host = new MemoryHost();
    try (var idle = Cluster.start(ClusterSettings.of(3).withHost(host))) {
      host.scheduler().sleep(Duration.ofSeconds(15));
      seen.addAll(InsideClaimChecker.checkAll(idle.journal()));
    }

    assertThat(seen)
        .contains(
            InsideClaim.Messages.class,
            InsideClaim.Reason.class,
            InsideClaim.Takes.class,
            InsideClaim.Unchanged.class,
            InsideClaim.Crashed.class,
            InsideClaim.Restarted.class);
  }

  private void playSeeds(int runs) {
    for (int seed = 0; seed < runs; seed++) {
      var hasQuorums = seed % 3 != 0;
      var constraints = new Schedule.Constraints(3, 6, Rule.PN, InjectedBug.NONE, hasQuorums);
      play(Simulation.record(Schedule.generate(seed, constraints)).entries(), seed);
    }
  }

  private void play(List<JournalEntry> entries, int seed) {
    var journal = Journal.recorded(ClusterSnapshot.EMPTY, entries);
    var line = new StatusFollower(() -> journal);
    var checker = new ClaimChecker();
    var shown = ClusterSnapshot.EMPTY;
    var fresh = new ArrayList<JournalEntry>();
    int frames = 0;
    for (var entry : entries) {
      checker.accept(entry);
      fresh.add(entry);
      if (isVisible(entry.event())) {
        var now = ClusterFold.apply(shown, fresh);
        var wallNanos = entry.wallMillis() * 1_000_000;
        var status =
            line.onFrame(
                new ShownMoment(
                    shown, now, List.copyOf(fresh), false, true, now.atNanos(), wallNanos));
        shown = now;
        fresh.clear();
        try {
          checker.check(status, now);
          if (++frames % SEEK_EVERY == 0) {
            var jump = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), wallNanos);
            assertThat(new StatusFollower(() -> journal).onFrame(jump)).isEqualTo(status);
            checker.check(StatusFollower.at(journal, now.position(), Optional.empty()), now);
          }
        } catch (AssertionError e) {
          throw new AssertionError(
              "seed %d, after %s: %s".formatted(seed, entry, status.text().spoken()), e);
        }
        ClaimChecker.claims(status).forEach(claim -> seen.add(claim.getClass()));
      }
    }
  }

  private static boolean isVisible(JournalEvent event) {
    return event instanceof JournalEvent.FrameDelivered delivered
        ? delivered.reception() == Reception.CHANGED
        : !(event instanceof JournalEvent.FrameEvent || event instanceof JournalEvent.GossipEvent);
  }
}
