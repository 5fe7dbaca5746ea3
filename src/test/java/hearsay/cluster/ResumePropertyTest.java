package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.Journal;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Session;
import hearsay.journal.file.SessionFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Resuming a random manual run before any step, and taking the remaining steps, gives the same
/// run. `-Dresumes=100` tries that many seeds for each setup.
@Tag("long")
class ResumePropertyTest {
  private static final int SEEDS = Integer.getInteger("resumes", 2);
  private static final int STEPS = 45;

  @TempDir Path folder;

  enum Setup {
    PN(Rule.PN),
    PN_LOGGED(Rule.PN),
    QUORUMS(Rule.PN),
    QUORUMS_LOGGED(Rule.PN),
    LINEARIZABLE(Rule.PN),
    VERSIONED(Rule.VERSIONED),
    VERSIONED_LOGGED(Rule.VERSIONED),
    LWW(Rule.LWW),
    SIBLINGS(Rule.SIBLINGS),
    OR_SET(Rule.OR_SET),
    ARRIVAL(Rule.OPERATIONS_ARRIVAL),
    FIFO(Rule.OPERATIONS_FIFO),
    CAUSAL(Rule.OPERATIONS_CAUSAL);

    final Rule rule;

    Setup(Rule rule) {
      this.rule = rule;
    }

    ClusterSettings settings() {
      var levels =
          switch (this) {
            case QUORUMS, QUORUMS_LOGGED -> Consistency.MAJORITY;
            case LINEARIZABLE ->
                new Consistency(ConsistencyLevel.MAJORITY, ConsistencyLevel.LINEARIZABLE);
            default -> Consistency.EVENTUAL;
          };
      return ClusterSettings.of(3)
          .withRule(rule)
          .withLog(name().endsWith("LOGGED"))
          .withConsistency(levels)
          .withManual(true);
    }
  }

  @ParameterizedTest
  @EnumSource
  void resumingBeforeAnyStepGivesTheSameRun(Setup setup) throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      check(setup, seed);
    }
  }

  private void check(Setup setup, long seed) throws Exception {
    var random = new SplittableRandom(seed * 31 + setup.ordinal());
    Journal original;
    try (var cluster = Cluster.start(setup.settings())) {
      var steps = new RandomSteps(cluster, random);
      for (int i = 0; i < STEPS; i++) {
        steps.takeOne();
      }
      original = cluster.journal();
    }
    var steps = StepLog.of(original);
    int first = random.nextInt(steps.size());
    int second = random.nextInt(first, steps.size());
    var run =
        "%s, seed %d: %s".formatted(setup, seed, steps.stream().map(TakenStep::step).toList());

    var once = continued(original, steps, first, original, run);
    var twice = continued(once, StepLog.of(once), second, original, run);
    continued(reloaded(twice), StepLog.of(twice), random.nextInt(steps.size()), original, run);
  }

  /// Resumes `past` before a step, and compares each later moment with that of the original run.
  private static Journal continued(
      Journal past, List<TakenStep> steps, int from, Journal original, String run)
      throws IOException {
    var expected = StepLog.of(original);
    long position = steps.get(from).begin();
    try (var cluster = Cluster.resume(past, position, ClusterSettings.of(1))) {
      var journal = cluster.journal();
      assertThat(events(journal, position)).isEqualTo(events(past, position));
      assertThat(journal.entry(position).event()).isInstanceOf(JournalEvent.Continued.class);
      var before = past.snapshotAt(position);
      before
          .nodes()
          .forEach((name, node) -> assertThat(cluster.state(name)).isEqualTo(node.state()));
      assertThat(actors(journal.latest())).isEqualTo(actors(before));
      assertThat(facts(journal, journal.latest())).as(run).isEqualTo(facts(past, before));
      var moment = ClusterSnapshot.EMPTY;
      for (int i = from; i < steps.size(); i++) {
        var where = "resumed before step %d, at step %d (%s) of %s";
        var step = expected.get(i);
        StepRunner.perform(cluster, step.step());
        moment = original.snapshotAt(step.end(), moment);
        assertThat(facts(journal, journal.latest()))
            .as(where, from, i, step.step(), run)
            .isEqualTo(facts(original, moment));
      }
      assertThat(StepLog.of(journal))
          .map(TakenStep::step)
          .isEqualTo(expected.stream().map(TakenStep::step).toList());
      assertThat(Clusters.events(cluster, JournalEvent.FrameSent.class))
          .map(JournalEvent.FrameSent::frame)
          .doesNotHaveDuplicates();
      assertThat(Clusters.events(cluster, JournalEvent.OperationClicked.class))
          .map(JournalEvent.OperationClicked::batch)
          .doesNotHaveDuplicates();
      return journal;
    }
  }

  private Journal reloaded(Journal journal) throws Exception {
    var file = folder.resolve("run.hearsay");
    SessionFile.write(file, new Session(journal, List.of(), Map.of(), 0), _ -> {});
    return SessionFile.read(file, _ -> {}).journal();
  }

  private static List<JournalEvent> events(Journal journal, long end) {
    return journal.read(0, (int) end).stream().map(JournalEntry::event).toList();
  }

  private static Map<String, ActorId> actors(ClusterSnapshot at) {
    return at.nodes().values().stream()
        .collect(Collectors.toMap(NodeSnapshot::name, NodeSnapshot::actor));
  }

  /// Describes a moment. A replica ID is random, so it is described by when it first appeared.
  private static Map<String, Object> facts(Journal journal, ClusterSnapshot at) {
    var replicas = new ArrayList<ActorId>();
    for (var event : events(journal, at.position())) {
      if (event instanceof JournalEvent.NodeStarted it && !replicas.contains(it.actor())) {
        replicas.add(it.actor());
      }
    }
    var facts = new TreeMap<String, Object>();
    for (var node : at.nodes().values()) {
      facts.put(
          node.name(),
          List.of(
              replicas.indexOf(node.actor()),
              node.lifecycle(),
              node.clockOffsetMillis(),
              node.lost(),
              describe(node.state(), replicas),
              at.broadcasts()
                  .map(it -> it.buffer(node).buffered().stream().map(it::name).toList())));
    }
    at.links().forEach((link, its) -> facts.put(link.toString(), its.faults()));
    facts.put(
        "waiting",
        at.waiting().stream()
            .map(it -> it.name() + it.link() + it.message().kind() + it.frame().copy())
            .sorted()
            .toList());
    var requests = at.requests();
    facts.put("outcomes", requests.outcomes());
    facts.put(
        "requests",
        Stream.of(requests.open(), requests.lastReads(), requests.lastWrites())
            .flatMap(it -> it.values().stream())
            .map(it -> List.of(it.id(), it.status(), it.answers(), it.value()).toString())
            .sorted()
            .toList());
    facts.put("verdict", Verdict.of(at).getClass());
    facts.put("setup", List.of(at.topology(), at.consistency(), at.environment().bug()));
    return facts;
  }

  private static List<Object> describe(ReplicaState state, List<ActorId> replicas) {
    return switch (state) {
      case VersionedCounter counter -> List.of(counter);
      case CartState cart -> List.of(cart.items(), describe(cart.history(), replicas));
      case PnCounter _, CustomCounterState _ ->
          replicas.stream().<Object>map(state.history()::tally).toList();
    };
  }

  /// Takes random steps that are possible on a manual cluster.
  private record RandomSteps(Cluster cluster, SplittableRandom random) {
    void takeOne() throws IOException {
      var now = cluster.journal().latest();
      var node = any(cluster.nodes());
      var other = any(cluster.nodes());
      int choice = random.nextInt(40);
      if (choice < 20 && !now.waiting().isEmpty()) {
        onMessage(any(now.waiting()), choice);
      } else if (!cluster.isRunning(node)) {
        take(new Step.Restart(node));
      } else {
        change(node, other, choice < 20 ? 20 + choice % 8 : choice);
      }
    }

    private void onMessage(InFlightMessage message, int choice) throws IOException {
      var to = message.link().to();
      take(
          choice < 2
              ? new Step.Duplicate(message.name(), to)
              : choice < 3 || !cluster.isRunning(to)
                  ? new Step.Drop(message.name(), to)
                  : new Step.Deliver(message.name(), to));
    }

    private void change(String node, String other, int choice) throws IOException {
      var settings = cluster.settings();
      var rule = settings.rule();
      var link = new Link(node, other);
      boolean isLinked = cluster.links().contains(link);
      switch (choice) {
        case 25, 26, 27, 28 -> {
          if (rule.isStateBasedCounter()) {
            take(new Step.Read(node));
          } else if (rule.type().hasClocks()) {
            take(new Step.SetClock(node, random.nextInt(-60, 60) * 1_000L));
          }
        }
        case 29, 30 -> {
          if (isLinked && !rule.isOperationBased() && cluster.isRunning(other)) {
            take(new Step.Send(node, "m" + cluster.manual().nextMessageNumber(), List.of(other)));
          }
        }
        case 31, 32 -> take(isLinked ? new Step.Cut(Set.of(link)) : new Step.Isolate(node));
        case 33 -> take(new Step.Heal(Set.of()));
        case 34, 35 -> {
          if (settings.isLogged()) { // otherwise, timing decides which merged updates are on disk
            update(node);
          }
          take(new Step.Crash(node));
        }
        case 36 -> take(new Step.Join(1, null));
        case 37 ->
            take(
                cluster.nodes().size() > 2
                    ? new Step.Leave(List.of(node))
                    : new Step.Join(1, null));
        case 38 -> take(new Step.Rewire(Topology.parse(any(List.of("mesh", "line", "star")))));
        case 39 -> {
          if (rule == Rule.PN && !settings.isLogged()) {
            take(new Step.Amnesia(random.nextBoolean()));
          }
        }
        default -> update(node);
      }
    }

    private void update(String node) throws IOException {
      Operation operation =
          switch (cluster.state(node)) {
            case CartState cart when !cart.items().isEmpty() && random.nextInt(3) == 0 ->
                new Operation.Remove(cart.items().iterator().next());
            case CartState _ ->
                new Operation.Add(Item.parse(any(List.of("milk", "eggs", "bread"))).orElseThrow());
            case CounterState _ -> Operation.of(random.nextInt(3) == 0 ? -1 : 1);
          };
      take(new Step.Operate(node, operation, null));
    }

    private void take(Step step) throws IOException {
      StepRunner.perform(cluster, step);
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
