package hearsay.journal.landing;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.landing.LiveRun.Moment;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Plays random runs, and checks that every change on a card has a cause that one can see.
@Tag("long")
class VisibleCauseTest {
  private static final int RUNS = Integer.getInteger("schedules", 8);
  private static final int STEPS = 25;

  private int landedChanges;

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void everyChangeHasAVisibleCauseAndWhatIsToldIsDrawn(Rule rule) throws IOException {
    for (long seed : Seeds.from(1, RUNS).toArray()) {
      System.out.println("VisibleCauseTest: " + rule + ", seed " + seed);
      var random = new Random(seed);
      var settings =
          LiveRun.settings(rule, 3 + random.nextInt(3))
              .withSeed(seed)
              .withLog(seed % 3 == 0)
              .withTopology(seed % 4 == 0 ? Topology.RING : Topology.MESH);
      try (var run = new LiveRun(settings)) {
        for (int i = 0; i < STEPS; i++) {
          run.take(step(run, random)).hops(random.nextDouble(3));
        }
        check(run, seed % 2 == 0, seed);
      }
    }
    assertThat(landedChanges).isGreaterThan(RUNS);
  }

  private static Step step(LiveRun run, Random random) {
    var now = run.journal().latest();
    var running = now.running().stream().map(NodeSnapshot::name).toList();
    var node = running.get(random.nextInt(running.size()));
    var links = run.cluster.links().stream().sorted(NodeNames.LINK_ORDER).toList();
    var link = links.get(random.nextInt(links.size()));
    var click = new Step.Operate(node, Operation.of(random.nextInt(4) == 0 ? -1 : 1), null);
    return switch (random.nextInt(14)) {
      case 0 -> new Step.Cut(Set.of(link, link.reversed()));
      case 1 -> new Step.Isolate(node);
      case 2, 3 -> new Step.Heal(Set.of());
      case 4 -> running.size() > 2 ? new Step.Crash(node) : click;
      case 5, 6 -> now.down().isEmpty() ? click : new Step.Restart(now.down().getFirst().name());
      case 7 -> now.nodes().size() < 7 ? new Step.Join(1) : click;
      case 8 -> {
        var faults = new LinkFaults(false, 0, random.nextInt(2) * 30_000_000L, 0.3, 0.2, 0);
        yield new Step.SetFaults(List.of(new Step.SetFaults.Group(Set.copyOf(links), faults)));
      }
      case 9 ->
          new Step.Together(
              Map.of(running.getFirst(), Operation.of(1), running.getLast(), Operation.of(1)),
              null);
      default -> click;
    };
  }

  private void check(LiveRun run, boolean isInside, long seed) {
    var moments = run.moments(isInside);
    for (int i = 1; i < moments.size(); i++) {
      var before = moments.get(i - 1);
      var after = moments.get(i);
      try {
        checkChanges(before, after);
        checkNoFlicker(before, after);
        checkTold(after);
        if (i % 97 == 0) {
          var now = after.now();
          assertThat(new LandingFinder().at(run.journal(), now, now.atNanos(), isInside))
              .isEqualTo(after.landings());
        }
      } catch (AssertionError e) {
        throw new AssertionError("seed %d, after %s".formatted(seed, after.entry()), e);
      }
    }
  }

  private void checkChanges(Moment before, Moment after) {
    var event = after.entry().event();
    for (var node : after.now().running()) {
      var old = before.now().node(node.name()).map(NodeSnapshot::state);
      var isOwn =
          (event instanceof JournalEvent.OperationsApplied it && it.node().equals(node.name()))
              || (event instanceof JournalEvent.NodeEvent own && own.node().equals(node.name()));
      if (!isOwn && old.filter(node.state()::equals).isEmpty()) {
        assertThat(event).isInstanceOf(FrameDelivered.class);
        checkLanding((FrameDelivered) event, before, after);
        landedChanges++;
      }
    }
  }

  private static void checkLanding(FrameDelivered delivery, Moment before, Moment after) {
    var replicas = Replicas.of(after.now());
    var moving = find(before.landings().moving(), delivery.frame());
    var ended = find(after.landings().ended(), delivery.frame());

    assertThat(ended.outcome()).isEqualTo(Outcome.TAKEN);
    assertThat(news(ended, replicas)).containsExactlyInAnyOrderElementsOf(newNumbers(delivery));
    assertThat(news(moving, replicas)).containsAll(newNumbers(delivery));
  }

  private static Landing find(List<Landing> landings, FrameKey frame) {
    assertThat(landings).map(Landing::frame).contains(frame);
    return landings.stream().filter(it -> it.frame().equals(frame)).findAny().orElseThrow();
  }

  private static List<String> news(Landing landing, Replicas replicas) {
    return SlotComparison.of(landing, replicas).stream()
        .filter(it -> it.order() > 0)
        .map(it -> number(it.offered().replica(), it.isDecrements(), it.offered().figure()))
        .toList();
  }

  private static List<String> newNumbers(FrameDelivered delivery) {
    if (!(delivery.after() instanceof PnCounter after)) {
      return List.of(number(null, false, "v" + delivery.after().version()));
    }
    var numbers = new ArrayList<String>();
    after.forEach((actor, tally) -> {
      var old = delivery.before().history().tally(actor);
      if (tally.increments() > old.increments()) {
        numbers.add(number(actor, false, Long.toString(tally.increments())));
      }
      if (tally.decrements() > old.decrements()) {
        numbers.add(number(actor, true, Long.toString(tally.decrements())));
      }
    });
    return numbers;
  }

  private static String number(@Nullable Object slot, boolean isDecrements, String figure) {
    return slot + (isDecrements ? " down " : " up ") + figure;
  }

  private static void checkNoFlicker(Moment before, Moment after) {
    var stillMoving =
        before.landings().moving().stream()
            .filter(it -> before.landings().exchange().stream().noneMatch(e -> e.has(it.frame())))
            .filter(it -> !before.landings().isTold(it.frame()))
            .filter(it -> after.now().flights().containsKey(it.frame()))
            .filter(it -> after.now().node(it.link().to()).orElseThrow().isRunning())
            .map(Landing::frame);

    assertThat(after.landings().moving()).map(Landing::frame).containsAll(stillMoving.toList());
  }

  private static void checkTold(Moment moment) {
    var landings = moment.landings();
    var drawn = Stream.concat(landings.moving().stream(), landings.ended().stream()).toList();

    landings.told().ifPresent(it -> assertThat(drawn).contains(it));
    landings.exchange().stream()
        .flatMap(it -> it.legs().stream())
        .forEach(leg -> assertThat(drawn).map(Landing::frame).contains(leg.frame()));
    assertThat(landings.ended()).allMatch(it -> !moment.now().node(it.link().to()).get().isDown());
  }
}
