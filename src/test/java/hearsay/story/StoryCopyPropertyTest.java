package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Settling;
import hearsay.run.Lecturer;
import hearsay.run.StoryRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Copies random runs as stories, and plays them on new clusters.
@Tag("long")
class StoryCopyPropertyTest {
  private static final int SEEDS = Integer.getInteger("seeds", 4);
  private static final int STEPS = 40;

  /// The random part of a replica ID.
  private static final Pattern INCARNATION = Pattern.compile("(n\\d+)#\\w+");

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#BUILT_IN")
  void copyOfAManualRunEndsInTheSameState(Rule rule) throws Exception {
    for (int i = 0; i < SEEDS; i++) {
      long seed = 1_000L * rule.ordinal() + i;
      var random = new Random(seed * 0x9E3779B97F4A7C15L);
      boolean startsManual = i % 2 == 0;
      try (var cluster = Cluster.start(settings(rule, random).withManual(startsManual))) {
        if (!startsManual) {
          take(cluster, new Step.Operate("n1", operation(rule, random)));
          assertThat(
                  Scheduler.SYSTEM.await(
                      () -> Settling.isSettled(cluster.journal().latest()), Duration.ofMinutes(1)))
              .isTrue();
          take(cluster, new Step.SetManual(true));
        }
        for (int step = 0; step < STEPS; step++) {
          take(cluster, randomStep(cluster, random));
        }

        var text = StoryWriter.of(cluster.journal(), cluster.journal().end());
        var story = Story.parse(text.file());
        var copy = StoryRecorder.record(story, ClusterSettings.of(1).withRule(story.rule()));

        var as = "seed " + seed + ": " + text.line();
        assertThat(Story.parse(text.line()).entries()).as(as).isEqualTo(story.entries());
        assertThat(describe(copy.journal()))
            .as(as)
            .containsExactlyInAnyOrderElementsOf(describe(cluster.journal()));
        assertThat(startsManual && text.dependsOnTiming()).as(as).isFalse();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  @Sweep.Sample(every = 4)
  void everySceneSurvivesSavingAndOpening(int seed, @TempDir Path folder) throws Exception {
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    var file = folder.resolve("demo.story");
    var ends = new ArrayList<List<String>>();
    try (var author = new Lecturer()) {
      for (int scene = 0; scene <= seed; scene++) {
        var rule = pick(List.copyOf(Rule.BUILT_IN), random);
        author.begin(settings(rule, random).withManual(true).withHost(author.base.host()));
        var cluster = author.run.engines().getFirst().asCluster();
        take(cluster, new Step.Local("n1", "first"));
        for (int step = random.nextInt(12); step > 0; step--) {
          take(cluster, randomStep(cluster, random));
        }
        ends.add(describe(cluster.journal()));
      }
      var text = author.run.draft().text();
      for (int move = 0; move < 12; move++) {
        switch (random.nextInt(3)) {
          case 0 -> author.run.goToScene(random.nextInt(author.outline().scenes().size()));
          case 1 -> author.run.back();
          default -> author.next();
        }
        assertThat(author.run.draft().text()).as("the place shown changes nothing").isEqualTo(text);
      }
      assertThat(author.run.draft().omissions()).isEmpty();
      StoryFile.write(file, text);
    }

    try (var presenter = new Lecturer()) {
      var text = StoryFile.read(file).text();
      presenter.open(text);
      var played = new TreeMap<Integer, List<String>>();
      do {
        played.put(presenter.outline().index(), describe(presenter.run.script().live().journal()));
      } while (presenter.next());

      assertThat(played).as(text).hasSameSizeAs(ends);
      played.forEach((scene, end) ->
          assertThat(end).as(text).containsExactlyInAnyOrderElementsOf(ends.get(scene)));
      assertThat(presenter.run.draft().text()).isEqualTo(text);
    }
  }

  private static ClusterSettings settings(Rule rule, Random random) {
    var settings =
        ClusterSettings.of(2 + random.nextInt(5))
            .withRule(rule)
            .withSeed(random.nextLong())
            .withTopology(
                random.nextBoolean() ? Topology.MESH : pick(List.of(Topology.values()), random))
            .withLog(rule.supportsLog() && random.nextBoolean())
            .withConsistency(random.nextInt(3) == 0 ? Consistency.MAJORITY : Consistency.EVENTUAL);
    return rule.supportsInjectedBugs() && random.nextInt(4) == 0
        ? settings.withBug(pick(List.of(InjectedBug.SUMS, InjectedBug.AMNESIA), random))
        : settings;
  }

  /// Takes a step if it is possible, as a user would try it.
  private static void take(Cluster cluster, Step step) throws IOException {
    try {
      StepRunner.perform(cluster, step);
    } catch (IllegalArgumentException _) {
      // A refused step must leave nothing that the copy lacks.
    }
  }

  private static Step randomStep(Cluster cluster, Random random) {
    var rule = cluster.settings().rule();
    var nodes = cluster.nodes();
    var node = pick(nodes, random);
    var other =
        nodes.get((nodes.indexOf(node) + 1 + random.nextInt(nodes.size() - 1)) % nodes.size());
    var link = new Link(node, other);
    var name = "m" + cluster.manual().nextMessageNumber();
    var waiting =
        cluster.journal().latest().waiting().stream()
            .map(it -> it.name() + " " + it.link().to())
            .sorted()
            .toList();
    if (!waiting.isEmpty() && random.nextInt(5) < 2) {
      var copy = pick(waiting, random).split(" ", -1);
      return switch (random.nextInt(6)) {
        case 0 -> new Step.Drop(copy[0], copy[1]);
        case 1 -> new Step.Duplicate(copy[0], copy[1]);
        case 2 -> new Step.DeliverCopy(copy[0], copy[1]);
        default -> new Step.Deliver(copy[0], copy[1]);
      };
    }
    if (!cluster.isRunning(node) && random.nextInt(3) == 0) {
      return new Step.Erase(node);
    }
    var operation = operation(rule, random);
    return switch (random.nextInt(28)) {
      case 0 -> new Step.Together(Map.of(node, operation, other, operation(rule, random)));
      case 1 -> new Step.Update(node, operation, null, null, null);
      case 2 -> new Step.Update(node, operation, random.nextLong(-5, 5), name, List.of(other));
      case 3 -> new Step.Send(node, name, null);
      case 4 -> new Step.Merge(node, other, 1);
      case 5 -> new Step.Read(node);
      case 6 -> new Step.Round(random.nextBoolean() ? node : null);
      case 7 -> new Step.Cut(Set.of(link));
      case 8 -> new Step.Split(List.of(Set.of(node), Set.of(other)));
      case 9 -> new Step.Isolate(node);
      case 10 -> new Step.Heal(random.nextInt(3) == 0 ? Set.of(link) : Set.of());
      case 11 -> new Step.Lose(0.125, Set.of(link, link.reversed()));
      case 12 -> Step.SetFaults.of(Map.of(link, new LinkFaults(false, 1_500_000, 7, 0, 0.3, 1)));
      case 13 -> new Step.Rewire(pick(List.of(Topology.values()), random));
      case 14 -> new Step.Crash(node);
      case 15 -> new Step.Restart(node);
      case 16 -> new Step.Reset(node);
      case 17 -> new Step.Join(1);
      case 18 -> nodes.size() > 2 ? new Step.Leave(node) : new Step.Join(2);
      case 19 -> new Step.SetClock(node, random.nextInt(-3, 3) * 1_500L);
      case 20 -> new Step.SetConsistency(new Consistency(level(random), level(random)));
      case 21 -> new Step.Amnesia(random.nextBoolean());
      default -> new Step.Operate(node, operation);
    };
  }

  private static ConsistencyLevel level(Random random) {
    return pick(List.of(ConsistencyLevel.ONE, ConsistencyLevel.MAJORITY), random);
  }

  private static Operation operation(Rule rule, Random random) {
    if (rule.type().isCounter()) {
      return Operation.of(pick(List.of(1, 1, 10, -1), random));
    }
    var item = pick(List.of(Item.values()), random);
    return random.nextInt(3) > 0 ? new Operation.Add(item) : new Operation.Remove(item);
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// Lists the nodes, links, states, requests and waiting messages at the end of a run.
  private static List<String> describe(Journal journal) {
    var end = journal.latest();
    var facts = new ArrayList<String>();
    facts.add(List.of(end.topology(), end.consistency(), end.environment().bug()).toString());
    for (var name : NodeNames.sorted(end.nodes().keySet())) {
      var node = end.node(name).orElseThrow();
      var shown = node.state() instanceof CartState cart ? cart.items() : "";
      facts.add(
          List.of(name, node.lifecycle(), node.clockOffsetMillis(), shown, content(node.state()))
              .toString());
    }
    end.links().forEach((link, it) -> facts.add(link + " " + it.faults()));
    end.waiting().forEach(it -> facts.add(it.name() + " " + it.link() + " " + it.message().kind()));
    facts.add(end.requests().outcomes() + " " + end.requests().waiting().size());
    for (var entry : journal.read(0, Integer.MAX_VALUE)) {
      // A write that its node refused was no step.
      if (entry.event() instanceof JournalEvent.RequestEnded(var it)
          && (it.isRead() || it.status() != ClientRequest.Status.FAILED)) {
        facts.add(List.of(it.node(), it.call(), it.status(), it.value()).toString());
      }
    }
    return facts;
  }

  /// Returns the words of a state, without the order and the replica IDs, which are random.
  private static List<String> content(Object state) {
    var text = INCARNATION.matcher(state.toString()).replaceAll("$1");
    return Pattern.compile("[\\[\\]{}(), ]+").splitAsStream(text).sorted().toList();
  }
}
