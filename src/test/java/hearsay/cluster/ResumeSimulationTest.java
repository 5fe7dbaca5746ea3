package hearsay.cluster;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.verify.simulation.Counterexample;
import hearsay.verify.simulation.Schedule;
import hearsay.verify.simulation.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Moments of simulated runs go on over real sockets. `-Dresumes=300` tries so many under each
/// rule.
class ResumeSimulationTest {
  private static final int SEEDS = Integer.getInteger("resumes", 8);
  private static final int MAX_ENTRIES = 2_000;

  @ParameterizedTest
  @CsvSource({
    "PN, NONE",
    "VERSIONED, NONE",
    "PN, SUMS",
    "PN, CLOCK",
    "PN, SILENCE",
    "PN, EARLY_ACK",
    "PN, AMNESIA"
  })
  @Tag("long")
  void aSimulatedRunResumesAsItWas(Rule rule, InjectedBug bug) throws IOException {
    for (var seed = 0; seed < SEEDS; seed++) {
      var past = paused(seed, new Schedule.Constraints(2, 5, rule, bug, false));
      var then = past.latest();
      var base = ClusterSettings.of(1);
      var isCalm = then.flights().values().stream().noneMatch(then::wouldChangeReceiver);

      try (var resumed = Cluster.resume(past, past.end(), base)) {
        var now = resumed.journal().latest();
        assertThat(resumed.nodes())
            .as("seed %d", seed)
            .isEqualTo(NodeNames.sorted(then.nodes().keySet()));
        assertThat(facts(now)).as("seed %d", seed).isEqualTo(facts(then));
        if (isCalm) {
          assertThat(Verdict.of(now).getClass())
              .as("seed %d", seed)
              .isEqualTo(Verdict.of(then).getClass());
        }
        assertThat(losses(now)).as("seed %d", seed).isEqualTo(losses(then));
      }
    }
  }

  @Test
  void aCrashedNodesLogStillLacksItsUnloggedUpdates() throws IOException {
    var entries =
        Simulation.demonstrate(Counterexample.find(InjectedBug.EARLY_ACK).orElseThrow().schedule());
    var then = ClusterSnapshot.EMPTY;
    while (then.down().isEmpty()) {
      then = ClusterFold.apply(then, entries.get((int) then.position()));
    }

    try (var resumed = Clusters.resume(then, ClusterSettings.of(1).withLog(true))) {
      resumed.restart("n1");

      assertThat(resumed.state("n1").asCounter().value()).isZero();
    }
  }

  @Test
  void updatesLoggedByAResumeAreNotCalledLost() throws IOException {
    try (var source = Cluster.start(ClusterSettings.of(1).withBug(InjectedBug.EARLY_ACK))) {
      source.operate("n1", 2).join();
      try (var resumed = Clusters.resume(source.journal(), source.settings())) {
        resumed.crash("n1");

        assertThat(losses(resumed.journal().latest())).containsExactly(Tally.ZERO);
      }
    }
  }

  private static Journal paused(long seed, Schedule.Constraints constraints) {
    var entries = Simulation.demonstrate(Schedule.generate(seed, constraints));
    var end = Math.min(entries.size(), MAX_ENTRIES);
    var kept =
        new ArrayList<>(entries.subList(0, new SplittableRandom(seed).nextInt(end / 3, end)));
    var last = kept.getLast();
    kept.add(
        new JournalEntry(
            kept.size(), last.atNanos(), last.wallMillis(), new JournalEvent.Paused()));
    return Journal.recorded(ClusterSnapshot.EMPTY, kept);
  }

  /// With what each node would make of the state of each other one.
  private static List<Object> facts(ClusterSnapshot at) {
    var bug = at.environment().bug();
    var facts = new ArrayList<Object>(List.of(bug, at.operations().value(), faults(at)));
    for (var node : nodes(at)) {
      facts.addAll(List.of(node.actor(), node.state(), node.isDown()));
      nodes(at)
          .forEach(other -> facts.add(node.buggyState().merge(other.buggyState(), bug).counter()));
    }
    return facts;
  }

  /// The links of a newcomer are drawn a moment before it is there.
  private static Map<Link, LinkFaults> faults(ClusterSnapshot at) {
    return at.links().values().stream()
        .filter(its -> at.nodes().keySet().containsAll(List.of(its.link().from(), its.link().to())))
        .collect(toMap(LinkSnapshot::link, LinkSnapshot::faults));
  }

  private static List<Tally> losses(ClusterSnapshot at) {
    return nodes(at).stream().map(NodeSnapshot::lost).toList();
  }

  /// Those that are down with what they will come back with.
  private static List<NodeSnapshot> nodes(ClusterSnapshot at) {
    var nodes = new TreeMap<>(at.nodes());
    at.recoverable().forEach(down -> nodes.put(down.name(), down));
    return List.copyOf(nodes.values());
  }
}
