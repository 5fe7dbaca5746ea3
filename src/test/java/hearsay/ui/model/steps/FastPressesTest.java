package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Random presses give the same manual run, whether or not the user waits between them.
@Tag("long")
class FastPressesTest {
  private static final int PRESSES = 60;
  private static final int SEEDS_ON_SOCKETS = 6;
  private static final int SEEDS = 24;

  private static final List<String> STORIES =
      List.of(
          "rule pn; n1+1>m1 m1>n2 n2+2>m2 m2>n3; start over; n3+3>m1; join; start over; n4+1",
          "rule or-set; n1+milk>m1 m1>n2 n2-milk n3+eggs n3>n1",
          "rule operations fifo; n1+1>m1 m1>n2 n2-1>m2 m2>n3 m1>n3");

  private static final List<Rule> RULES =
      List.of(Rule.PN, Rule.VERSIONED, Rule.OR_SET, Rule.SIBLINGS, Rule.OPERATIONS_CAUSAL);

  private record Press(String name, Consumer<LabViewModel> action) {
    @Override
    public String toString() {
      return name;
    }
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, SEEDS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Sweep.Sample(every = 6)
  void pressesMadeWithoutWaitingGiveTheSameRun(int seed) throws IOException {
    var random = new SplittableRandom(seed);
    var presses = Stream.generate(() -> randomPress(random)).limit(PRESSES).toList();
    var host = seed <= SEEDS_ON_SOCKETS ? Host.SYSTEM : new MemoryHost(seed);
    var setup = ClusterSettings.of(3).withManual(true).withHost(host);
    try (var slow = new Presenter(setup);
        var fast = new Presenter(setup)) {
      presses.forEach(press -> slow.act(press.action()));
      for (var press : presses) {
        press.action().accept(fast.model);
        if (seed % 2 == 0 && random.nextBoolean()) { // a frame that finds some work done
          host.scheduler().sleep(Duration.ofMillis(1));
          fast.model.pulse(0);
        }
      }
      fast.act(_ -> {});

      // The way back shows the earlier scenes and the replaced runs too.
      for (int back = 0; back < PRESSES; back++) {
        assertThat(shown(fast)).as("%d back from %s", back, presses).isEqualTo(shown(slow));
        fast.back();
        slow.back();
      }
    }
  }

  private static List<Object> shown(Presenter user) {
    var steps = user.list().steps().toString().replaceAll(" ?@\\d+", "");
    return List.of(steps, user.list().taken(), user.pictures());
  }

  private static Press randomPress(SplittableRandom random) {
    var node = "n" + random.nextInt(1, 5);
    var rule = RULES.get(random.nextInt(RULES.size()));
    var story = STORIES.get(random.nextInt(STORIES.size()));
    var topology = random.nextBoolean() ? Topology.LINE : Topology.MESH;
    var level = random.nextBoolean() ? Consistency.MAJORITY : Consistency.EVENTUAL;
    var delivery = new Step.Deliver("m" + random.nextInt(1, 4), node);
    return switch (random.nextInt(32)) {
      case 0 -> new Press("start over", it -> it.run().startOver());
      case 1 -> new Press("rule " + rule, it -> it.choice().askFor(rule));
      case 2 -> new Press(story, it -> TypedStory.open(it, story));
      case 3 -> new Press("compare", it -> it.choice().askFor(ComparisonVariant.of(Topology.RING)));
      case 4 -> new Press("stop comparing", it -> it.comparison().end());
      case 5 -> new Press("join", it -> it.choice().shape().addOne());
      case 6 -> new Press("" + topology, it -> it.choice().shape().setTopology(topology));
      case 7 -> new Press("" + level, it -> it.choice().consistency().set(level));
      case 8 -> new Press("crash " + node, it -> it.nodes().crash(node));
      case 9 -> new Press("restart " + node, it -> it.nodes().restart(node));
      case 10 -> new Press("toggle", it -> it.links().toggle(new Link("n1", "n2")));
      case 11 -> new Press("both", it -> it.operations().updateConcurrently(List.of("n1", "n3")));
      case 12 -> new Press("" + delivery, it -> it.gate().take(delivery));
      case 13 -> new Press(node + "-", it -> it.operations().operateByKey(node, true));
      case 14, 15, 16, 17, 18 ->
          new Press(node + "+", it -> it.operations().operateByKey(node, false));
      case 19, 20, 21, 22, 23, 24 -> new Press("back", it -> it.steps().back());
      default -> new Press("next", it -> it.steps().next());
    };
  }
}
