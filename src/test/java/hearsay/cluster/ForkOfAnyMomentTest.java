package hearsay.cluster;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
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

/// Moments of simulated runs go on over real sockets. `-Dforks=300` tries so many under each rule.
class ForkOfAnyMomentTest {
  private static final int FORKS = Integer.getInteger("forks", 8);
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
  void aForkBeginsAsItsMomentWas(Rule rule, InjectedBug mistake) throws IOException {
    for (var seed = 0; seed < FORKS; seed++) {
      var then = paused(seed, new Schedule.Constraints(2, 5, rule, mistake));
      var base = ClusterSettings.of(1).withLog(then.environment().isLogged());
      var isCalm = then.flights().values().stream().noneMatch(then::wouldChangeReceiver);

      try (var fork = Cluster.fork(then, base)) {
        var now = fork.journal().latest();
        assertThat(fork.nodes())
            .as("seed %d", seed)
            .isEqualTo(NodeNames.sorted(then.nodes().keySet()));
        assertThat(facts(now)).as("seed %d", seed).isEqualTo(facts(then));
        if (isCalm) {
          assertThat(Verdict.of(now).getClass())
              .as("seed %d", seed)
              .isEqualTo(Verdict.of(then).getClass());
        }
        if (then.heldOnlyByFrames().equals(Tally.ZERO)) {
          assertThat(losses(now)).as("seed %d", seed).isEqualTo(losses(then));
        }
      }
    }
  }

  @Test
  void whatALogLackedAtACrashItLacksInAFork() throws IOException {
    var entries =
        Simulation.demonstrate(Counterexample.find(InjectedBug.EARLY_ACK).orElseThrow().schedule());
    var then = ClusterSnapshot.EMPTY;
    while (then.down().isEmpty()) {
      then = then.with(entries.get((int) then.position()));
    }

    try (var fork = Cluster.fork(then, ClusterSettings.of(1).withLog(true))) {
      fork.restart("n1");

      assertThat(fork.state("n1").asCounter().value()).isZero();
    }
  }

  @Test
  void whatTheLogsOfAForkBeginWithIsNotCalledLost() throws IOException {
    try (var source = Cluster.start(ClusterSettings.of(1).withBug(InjectedBug.EARLY_ACK))) {
      source.operate("n1", 2).join();
      try (var fork = Cluster.fork(source.journal().latest(), source.settings())) {
        fork.crash("n1");

        assertThat(losses(fork.journal().latest())).containsExactly(Tally.ZERO);
      }
    }
  }

  private static ClusterSnapshot paused(long seed, Schedule.Constraints wishes) {
    var entries = Simulation.demonstrate(Schedule.generate(seed, wishes));
    var end = Math.min(entries.size(), MAX_ENTRIES);
    var then =
        ClusterSnapshot.EMPTY.with(
            entries.subList(0, new SplittableRandom(seed).nextInt(end / 3, end)));
    return then.with(
        new JournalEntry(then.position(), then.atNanos(), 0, new JournalEvent.Paused()));
  }

  /// With what each node would make of the state of each other one.
  private static List<Object> facts(ClusterSnapshot at) {
    var mistake = at.environment().bug();
    var facts = new ArrayList<Object>(List.of(mistake, at.operations().value(), faults(at)));
    for (var node : nodes(at)) {
      facts.addAll(List.of(node.actor(), node.state(), node.isDown()));
      nodes(at)
          .forEach(
              other -> facts.add(node.buggyState().merge(other.buggyState(), mistake).counter()));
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
