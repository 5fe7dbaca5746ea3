package hearsay.ui.model.narration;

import static hearsay.ui.model.narration.CustomRun.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Detail;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.TestRules;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.custom.CustomClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays random stories with late messages, partitions and crashes on right and wrong custom rules
/// through the status bar, "Why?" and speech.
@Tag("long")
class CustomStatusPropertyTest {
  private static final int RUNS = Integer.getInteger("schedules", 8);
  private static final int STEPS = 30;
  private static final Pattern BUILT_IN_TALK =
      Pattern.compile(
          "(?i)\\b(entry|entries|max\\w*|dots?|timestamps?|quorums?|majority|siblings?|vectors?"
              + "|versions?|injected|PN-counter)\\b");

  private final Set<Class<?>> seen = new HashSet<>();

  @Test
  void aRightRuleIsNeverBlamed() {
    checkAll(rightRules(), 1);

    assertThat(seen).doesNotContain(CustomClaim.Defect.class.getPermittedSubclasses());
  }

  @Test
  @Sweep.WholeOnly
  void aRightRuleIsNeverBlamedInManyRuns() {
    checkAll(rightRules(), RUNS);

    assertThat(seen)
        .doesNotContain(CustomClaim.Defect.class.getPermittedSubclasses())
        .contains(
            CustomClaim.AllRight.class,
            CustomClaim.Merge.class,
            CustomClaim.Replicated.class,
            ClusterClaim.Narrated.class,
            ClusterClaim.Restarted.class);
  }

  @Test
  void everyDefectOfAWrongRuleIsTheHeadlineForAsLongAsItHolds() {
    checkAll(wrongRules(), 1);
  }

  @Test
  @Sweep.WholeOnly
  void everyKindOfDefectIsTheHeadlineInManyRuns() {
    checkAll(wrongRules(), RUNS);

    assertThat(seen).contains(CustomClaim.Defect.class.getPermittedSubclasses());
  }

  private static List<CustomRule> rightRules() {
    return List.of(TestRules.counter(), TestRules.cart());
  }

  private static List<CustomRule> wrongRules() {
    return List.of(
        CustomStatusTest.maximum(),
        CustomStatusTest.failing(),
        CustomStatusTest.tallying(),
        TestRules.oneNumber(BigInteger::add),
        TestRules.oneNumber((_, other) -> other),
        TestRules.unionCart());
  }

  private void checkAll(List<CustomRule> rules, int runsEach) {
    for (int seed = 0; seed < runsEach * rules.size(); seed++) {
      check(new RandomStory(rules.get(seed % rules.size()), new Random(seed)).play(), seed);
    }
  }

  private void check(Journal journal, int seed) {
    var line = new StatusFollower(() -> journal);
    var checker = new CustomClaimChecker(seen);
    var shown = ClusterSnapshot.EMPTY;
    for (var entry : journal.read(0, (int) journal.end())) {
      var now = ClusterFold.apply(shown, entry);
      var status =
          line.onFrame(new ShownMoment(shown, now, List.of(entry), false, true, now.atNanos(), 0));
      shown = now;
      checker.accept(entry.event());
      var why = WhyText.of(now, new JournalTimes(journal), 0).lines().stream();
      var said =
          List.of(
              status.text().spoken(),
              status.totalsText(),
              why.map(it -> it.replaceFirst("’s state: .*", "")).toList(),
              SpokenEvents.of(List.of(entry.event()), 1, false));
      try {
        checker.check(status, now);
        var jump = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
        assertThat(new StatusFollower(() -> journal).onFrame(jump)).isEqualTo(status);
        assertThat(said.toString()).doesNotContainPattern(BUILT_IN_TALK);
      } catch (AssertionError e) {
        throw new AssertionError("seed %d, after %s: %s".formatted(seed, entry, said), e);
      }
    }
  }

  private static final class RandomStory {
    private final CustomRun run;
    private final Random random;
    private final List<CustomRun.Flight> inFlight = new ArrayList<>();
    private final Set<String> down = new HashSet<>();

    RandomStory(CustomRule rule, Random random) {
      run = new CustomRun(rule);
      this.random = random;
    }

    Journal play() {
      for (int step = 0; step < STEPS; step++) {
        var node = pick(NODES);
        var others = NODES.stream().filter(other -> !other.equals(node)).toList();
        int choice = random.nextInt(20);
        if (down.remove(node)) {
          run.restart(node);
        } else if (choice < 7) {
          run.operate(node, operation(node));
        } else if (choice < 11) {
          send(node, pick(others));
        } else if (choice < 14 && !inFlight.isEmpty()) {
          deliver(random.nextInt(inFlight.size()));
        } else if (choice < 17) {
          healAndExchange();
        } else if (choice < 19) {
          others.forEach(other -> run.story.cut(node, other));
        } else {
          run.crash(node);
          down.add(node);
        }
      }
      return run.story.spread(1);
    }

    private Operation operation(String node) {
      if (!(run.state(node) instanceof CartState cart)) {
        return Operation.of(pick(List.of(1, 1, -1, 10)));
      }
      var item = pick(List.of(Item.values()));
      return cart.items().contains(item) && random.nextInt(3) > 0
          ? new Operation.Remove(item)
          : new Operation.Add(item);
    }

    private void send(String from, String to) {
      if (!down.contains(from) && !run.story.snapshot().cutLinks().contains(new Link(from, to))) {
        inFlight.add(run.send(from, to));
      }
    }

    private void deliver(int index) {
      var flight = inFlight.remove(index);
      if (down.contains(flight.link().to())) {
        run.story.happens(new JournalEvent.FrameLost(flight.key(), flight.link(), Detail.NONE));
      } else {
        run.deliver(flight);
      }
    }

    private void healAndExchange() {
      for (var cut : run.story.snapshot().cutLinks()) {
        run.story.happens(new JournalEvent.LinkFaultsChanged(cut, LinkFaults.NONE));
        run.story.happens(new JournalEvent.LinkFaultsChanged(cut.reversed(), LinkFaults.NONE));
      }
      for (var from : NODES) {
        NODES.stream().filter(to -> !to.equals(from)).forEach(to -> send(from, to));
        while (!inFlight.isEmpty()) {
          deliver(0);
        }
      }
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
