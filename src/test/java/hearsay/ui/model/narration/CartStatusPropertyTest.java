package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Detail;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.CartJournal;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.cart.CartReason;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays random cart stories with late messages, wrong clocks, partitions and crashes through the
/// status bar.
@Tag("long")
class CartStatusPropertyTest {
  private static final int RUNS = Integer.getInteger("schedules", 60);
  private static final int STEPS = 40;
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final String COUNTER_TALK = "(?i)\\b(sum|total|values?|count(er|s|ed)?)\\b|\\+\\d";

  private final Set<Class<?>> seen = new HashSet<>();

  @Test
  void everyClaimHoldsAndIsTheSameWhenRewound() {
    checkSeeds(6);
  }

  @Test
  @Sweep.WholeOnly
  void everyKindOfClaimHoldsInManyRuns() {
    checkSeeds(RUNS);

    assertThat(seen)
        .contains(CartReason.class.getPermittedSubclasses())
        .contains(
            CartClaim.Outcome.class,
            CartClaim.Merge.class,
            CartClaim.Ineffective.class,
            CartClaim.Lost.class,
            CartClaim.Expected.class,
            ClusterClaim.Narrated.class,
            ClusterClaim.Restarted.class);
  }

  private void checkSeeds(int runs) {
    for (int seed = 0; seed < runs; seed++) {
      var rule = Rule.CARTS.get(seed % Rule.CARTS.size());
      check(new RandomStory(rule, new Random(seed)).play(), seed);
    }
  }

  private void check(Journal journal, int seed) {
    var line = new StatusFollower(() -> journal);
    var checker = new CartClaimChecker(seen);
    var shown = ClusterSnapshot.EMPTY;
    for (var entry : journal.read(0, (int) journal.end())) {
      var now = ClusterFold.apply(shown, entry);
      var status =
          line.onFrame(new ShownMoment(shown, now, List.of(entry), false, true, now.atNanos(), 0));
      shown = now;
      checker.accept(entry.event());
      try {
        checker.check(status, now);
        var jump = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
        assertThat(new StatusFollower(() -> journal).onFrame(jump)).isEqualTo(status);
        assertThat(status.text().spoken() + status.totalsText())
            .doesNotContainPattern(COUNTER_TALK);
        assertThat(String.join(" ", WhyText.of(now, new JournalTimes(journal), 0).lines()))
            .isNotEmpty()
            .doesNotContainPattern(COUNTER_TALK);
      } catch (AssertionError e) {
        throw new AssertionError(
            "seed %d, after %s: %s".formatted(seed, entry, status.text().spoken()), e);
      }
    }
  }

  static final class RandomStory {
    private final CartJournal journal;
    private final Random random;
    private final List<Map.Entry<FrameKey, Link>> inFlight = new ArrayList<>();
    private final Set<String> down = new HashSet<>();

    RandomStory(Rule rule, Random random) {
      journal = new CartJournal(rule, NODES.toArray(String[]::new));
      this.random = random;
    }

    Journal play() {
      for (int step = 0; step < STEPS; step++) {
        var node = pick(NODES);
        var others = NODES.stream().filter(other -> !other.equals(node)).toList();
        int choice = random.nextInt(40);
        if (down.remove(node)) {
          journal.restart(node);
        } else if (choice < 17) {
          update(node);
        } else if (choice < 24) {
          send(node, pick(others));
        } else if (choice < 30 && !inFlight.isEmpty()) {
          deliver(random.nextInt(inFlight.size()));
        } else if (choice < 36) {
          converge();
        } else if (choice < 38) {
          journal.happens(new JournalEvent.ClockChanged(node, pick(List.of(-10_000, 0, 10_000))));
        } else if (choice < 39) {
          others.forEach(other -> journal.cut(node, other));
        } else {
          journal.crash(node);
          down.add(node);
        }
      }
      return journal.journal();
    }

    private void update(String node) {
      var item = pick(List.of(Item.values()));
      var isRemove = journal.state(node).items().contains(item) && random.nextInt(3) > 0;
      journal.operate(node, isRemove ? new Operation.Remove(item) : new Operation.Add(item));
    }

    private void send(String from, String to) {
      var link = new Link(from, to);
      if (!down.contains(from) && !journal.snapshot().cutLinks().contains(link)) {
        inFlight.add(Map.entry(journal.send(from, to), link));
      }
    }

    private void deliver(int index) {
      var frame = inFlight.remove(index);
      if (down.contains(frame.getValue().to())) {
        journal.happens(new JournalEvent.FrameLost(frame.getKey(), frame.getValue(), Detail.NONE));
      } else {
        journal.deliver(frame.getKey());
      }
    }

    private void converge() {
      for (var cut : journal.snapshot().cutLinks()) {
        journal.happens(new JournalEvent.LinkFaultsChanged(cut, LinkFaults.NONE));
        journal.happens(new JournalEvent.LinkFaultsChanged(cut.reversed(), LinkFaults.NONE));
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
