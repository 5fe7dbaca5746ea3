package hearsay.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedCartTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @Test
  void eachNodeIsComparedWithTheUpdatesThatItHasSeen() {
    var run = new CartJournal(Rule.OR_SET, "n1", "n2").play("n1+milk n1>n2 n1-milk n2+eggs");
    var now = run.snapshot();

    assertThat(ExpectedCart.ofSeen(now, run.state("n1").history())).isEmpty();
    assertThat(ExpectedCart.ofSeen(now, run.state("n2").history()))
        .containsExactly(Item.MILK, Item.EGGS);
    assertThat(ExpectedCart.ofAll(now)).containsExactly(Item.EGGS);
  }

  /// The OR-Set always shows the expected cart, and shares no code with it.
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  @Tag("long")
  void matchesTheOrSetThroughLateMessagesAndRestarts(long seed) {
    var random = new Random(seed);
    var run = new CartJournal(Rule.OR_SET, "n1", "n2", "n3");
    var late = new ArrayList<FrameKey>();
    for (int step = 0; step < 1_500; step++) {
      int index = random.nextInt(NODES.size());
      var node = NODES.get(index);
      var item = Item.values()[random.nextInt(Item.values().length)];
      int choice = random.nextInt(200);
      if (choice == 0) {
        run.crash(node).restart(node);
      } else if (choice < 120) {
        boolean isRemove = random.nextBoolean() && run.state(node).items().contains(item);
        run.operate(node, isRemove ? new Operation.Remove(item) : new Operation.Add(item));
      } else if (choice < 165 || late.isEmpty()) {
        late.add(run.send(node, NODES.get((index + 1 + random.nextInt(2)) % NODES.size())));
      } else {
        run.deliver(late.remove(random.nextInt(late.size())));
      }

      for (var each : NODES) {
        assertThat(ExpectedCart.ofSeen(run.snapshot(), run.state(each).history()))
            .as("%s at step %d", each, step)
            .isEqualTo(run.state(each).items());
      }
    }
  }

  @Test
  void oldUpdatesAreKeptOnlyWhileANodeOrAMessageNeedsThem() {
    var run = new CartJournal(Rule.OR_SET, "n1", "n2", "n3").play("n1+milk n1>n2 n1-milk n1+eggs");
    var late = run.send("n1", "n3");

    for (int i = 0; i < 4 * CartLedger.MIN_RECENT; i++) {
      run.play("n1+milk n1+eggs");
    }
    var now = run.deliver(late).snapshot();

    assertThat(now.cartLedger().entries()).hasSizeLessThanOrEqualTo(2 * CartLedger.MIN_RECENT);
    assertThat(ExpectedCart.ofSeen(now, run.state("n2").history())).containsExactly(Item.MILK);
    assertThat(ExpectedCart.ofSeen(now, run.state("n3").history())).containsExactly(Item.EGGS);
  }

  @Test
  void clockOffsetSurvivesARestart() {
    var run = new CartJournal(Rule.LWW, "n1").happens(new JournalEvent.ClockChanged("n1", -5_000));

    assertThat(run.crash("n1").restart("n1").snapshot().nodes().get("n1").clockOffsetMillis())
        .isEqualTo(-5_000);
  }

  @Test
  void clockContinuesAcrossForks() {
    var run = new CartJournal(Rule.LWW, "n1").play("n1+milk");
    long first = run.snapshot().clockMillis();
    long second = run.fork().snapshot().clockMillis();

    assertThat(first).isPositive();
    assertThat(second).isEqualTo(first + run.snapshot().atNanos() / 1_000_000);
    assertThat(run.fork().snapshot().cartLedger().epochMillis()).isEqualTo(second);
  }

  @Test
  void updatesAreConcurrentUnlessOneHasSeenTheOther() {
    var run = new CartJournal(Rule.LWW, "n1", "n2").play("n1+milk n1>n2 n1-milk n2+eggs");

    var requests = run.snapshot().operations().recentRequests();

    assertThat(requests.get(2).isConcurrentWith(requests.get(1))).isTrue();
    assertThat(requests.get(2).isConcurrentWith(requests.get(0))).isFalse();
  }
}
