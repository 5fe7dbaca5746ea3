package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.rounds.Principle;
import hearsay.ui.model.narration.rounds.RoundClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays random runs in rounds through the message bar. Statements are checked against the nodes'
/// states, and predictions against what the nodes go on to do.
@Tag("long")
class RoundStatusPropertyTest {
  private static final int RUNS = Integer.getInteger("schedules", Sweep.IS_WHOLE ? 60 : 10);
  private static final int STEPS = 25;
  private static final Audience USER = new Audience(true, Set.of(), Optional.empty());

  private final Set<Object> seen = new HashSet<>();

  @Test
  void everyKindOfClaimHoldsInManyRuns() throws IOException {
    for (int seed = 0; seed < RUNS; seed++) {
      var random = new SplittableRandom(seed);
      var rule = seed % 3 == 0 ? Rule.VERSIONED : Rule.PN;
      var topology = seed % 4 == 0 ? Topology.LINE : Topology.MESH;
      var settings = new ClusterSettings(random.nextInt(2, 10), rule, topology, 100_000_000, seed);
      try (var cluster =
          Cluster.start(
              settings
                  .withHost(new MemoryHost(seed))
                  .withGossipMode(mode(rule, random))
                  .withLog(seed % 5 == 0)
                  .withManual(true))) {
        for (int step = 0; step < STEPS; step++) {
          take(step(cluster.journal().latest(), random), cluster);
          checkPrediction(cluster);
        }
        new Replay().check(cluster.journal());
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }

    assertThat(seen).doesNotContain(ClusterClaim.Reconnected.class);
    if (!Sweep.IS_WHOLE) {
      return; // a sample does not reach every kind
    }
    assertThat(seen)
        .containsAll(List.of(Principle.values()))
        .contains(
            RoundClaim.Progress.class,
            RoundClaim.Round.class,
            RoundClaim.PressNext.class,
            RoundClaim.Mongering.class,
            RoundClaim.StillPushing.class,
            RoundClaim.Reached.class,
            RoundClaim.LeftBehind.class,
            RoundClaim.StoppedApart.class,
            ClusterClaim.Down.class,
            ClusterClaim.Restarted.class);
  }

  private static GossipMode mode(Rule rule, SplittableRandom random) {
    int fanout = random.nextInt(4) == 0 ? 2 : 1;
    return rule == Rule.PN && random.nextInt(3) == 0
        ? new GossipMode(GossipStyle.PUSH, fanout, random.nextInt(1, 3))
        : new GossipMode(GossipStyle.IN_ROUNDS.get(random.nextInt(3)), fanout, 0);
  }

  private static Step step(ClusterSnapshot now, SplittableRandom random) {
    var node = "n" + random.nextInt(1, now.nodes().size() + 1);
    if (now.node(node).orElseThrow().isDown()) {
      return now.keptItsLog(node) && random.nextBoolean()
          ? new Step.Erase(node)
          : new Step.Restart(node);
    }
    return switch (random.nextInt(28)) {
      case 0, 1, 2, 3, 4, 5 -> new Step.Operate(node, random.nextInt(4) == 0 ? -1 : 1);
      case 6 -> new Step.Crash(node);
      case 7 -> new Step.Isolate(node);
      case 8 ->
          new Step.Cut(
              Set.copyOf(
                  now.links().keySet().stream().filter(it -> it.from().equals(node)).toList()));
      case 9 -> new Step.Lose(0.3, Set.of());
      case 10, 11 -> new Step.Heal(Set.of());
      case 12 -> new Step.SetGossip(mode(now.rule(), random));
      case 13 -> new Step.SetManual(!now.waitsForUser());
      default -> new Step.Round(null);
    };
  }

  private static void take(Step step, Cluster cluster) throws IOException {
    StepRunner.perform(cluster, step);
    cluster.rounds().finishGossip();
  }

  private static void checkPrediction(Cluster cluster) throws IOException {
    var journal = cluster.journal();
    long before = upToDate(journal.latest());
    switch (StatusFollower.at(journal, journal.end(), Optional.empty()).line().orElseThrow()) {
      case RoundClaim.Teaching(var principle, int fanout)
          when principle == Principle.PUSH_GROWS -> {
        take(new Step.Round(null), cluster);
        assertThat(upToDate(journal.latest())).isLessThanOrEqualTo(before * (fanout + 1));
      }
      case RoundClaim.StoppedApart _ -> {
        take(new Step.Heal(Set.of()), cluster);
        take(new Step.Round(null), cluster);
        assertThat(journal.latest().rounds().calls()).isEmpty();
      }
      case RoundClaim.LeftBehind(_, var remedy) -> {
        take(new Step.SetManual(false), cluster);
        take(new Step.Round(null), cluster);
        assertThat(upToDate(journal.latest())).isEqualTo(before);
        take(new Step.SetGossip(remedy), cluster);
        assertThat(upToDate(journal.latest())).isEqualTo(journal.latest().running().size());
      }
      default -> {}
    }
  }

  private static long upToDate(ClusterSnapshot now) {
    var states = now.running().stream().map(NodeSnapshot::state).toList();
    return states.stream().filter(it -> states.stream().noneMatch(it::lacks)).count();
  }

  /// Checks the status after every entry, with its own count of rounds and messages.
  private final class Replay {
    private final ClaimChecker others = new ClaimChecker();

    /// The messages since the latest update, at the update and at the end of each round.
    private final List<Integer> totals = new ArrayList<>(List.of(0));

    private ClusterSnapshot now = ClusterSnapshot.EMPTY;
    private int round;
    private int messages;

    void check(Journal journal) {
      var follower = new StatusFollower(() -> journal);
      for (var entry : journal.read(0, Integer.MAX_VALUE)) {
        count(entry.event());
        others.accept(entry);
        var before = now;
        now = ClusterFold.apply(now, entry);
        var moment =
            new ShownMoment(
                before,
                now,
                List.of(entry),
                false,
                true,
                now.atNanos(),
                entry.wallMillis() * 1_000_000);
        var status =
            follower.onFrame(
                moment, now.operations().acknowledged().isEmpty() ? Audience.VIEWER : USER);
        if (now.rounds().isOn()) {
          try {
            check(status);
          } catch (AssertionError e) {
            throw new AssertionError("after " + entry + ": " + status.text().spoken(), e);
          }
        }
      }
    }

    private void count(JournalEvent event) {
      switch (event) {
        case JournalEvent.OperationsApplied _ -> {
          round = 0;
          messages = 0;
          totals.subList(1, totals.size()).clear();
        }
        case JournalEvent.GossipRoundBegan _ -> round++;
        case JournalEvent.GossipRoundEnded _ -> totals.add(messages);
        case JournalEvent.FrameSent _, JournalEvent.FrameUnsent _ -> messages++;
        default -> {}
      }
    }

    private void check(Status status) {
      if (now.rule() == Rule.PN) {
        others.check(status, now);
      }
      if (Settling.isGossipOver(now)) {
        assertThat(status.text().tone()).isNotEqualTo(VerdictText.Tone.SPREADING);
      }
      for (var claim : ClaimChecker.claims(status).toList()) {
        seen.add(claim.getClass());
        if (claim instanceof RoundClaim it) {
          check(it);
        }
      }
    }

    private void check(RoundClaim claim) {
      int running = now.running().size();
      int upToDate = (int) upToDate(now);
      var rounds = now.rounds();
      long pushing = now.running().stream().filter(rounds::isSpreading).count();
      switch (claim) {
        case RoundClaim.Progress it ->
            assertThat(it)
                .isEqualTo(
                    new RoundClaim.Progress(
                        round, upToDate, running, rounds.isManual() && !rounds.isOpen()));
        case RoundClaim.Round it -> assertThat(it.number()).isEqualTo(round);
        case RoundClaim.PressNext _ -> assertThat(now.waitsForUser()).isTrue();
        case RoundClaim.Teaching(var principle, int fanout) -> {
          seen.add(principle);
          assertThat(fanout).isEqualTo(rounds.mode().fanout());
          if (principle == Principle.PUSH_ENDS_SLOWLY || principle == Principle.PULL_ENDS_QUICKLY) {
            assertThat(2 * upToDate).isGreaterThan(running);
          }
        }
        case RoundClaim.Mongering it -> assertThat(it.pushing()).isEqualTo(pushing);
        case RoundClaim.StillPushing it -> {
          assertThat(upToDate).isEqualTo(running);
          assertThat(it.pushing()).isPositive().isEqualTo(pushing);
        }
        case RoundClaim.Reached it -> {
          assertThat(it.running()).isEqualTo(running).isEqualTo(upToDate);
          assertThat(it.messages()).isEqualTo(totals.get(it.rounds()));
          assertThat(it.messages() + it.later()).isEqualTo(totals.getLast());
        }
        case RoundClaim.LeftBehind it ->
            assertThat(it.verdict().behind()).isPositive().isEqualTo(running - upToDate);
        case RoundClaim.Unreached _ -> throw new AssertionError("no remedy is hidden");
        case RoundClaim.StoppedApart _ -> assertThat(pushing).isZero();
        case RoundClaim.AtLimit _ -> throw new AssertionError("no run is that long");
      }
    }
  }
}
