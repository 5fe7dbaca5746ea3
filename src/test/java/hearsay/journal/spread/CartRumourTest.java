package hearsay.journal.spread;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Answers;
import hearsay.journal.CartJournal;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import org.junit.jupiter.api.Test;

class CartRumourTest {
  @Test
  void updateIsFollowedEvenWhereTheRuleDiscardsIt() {
    var run =
        new CartJournal(Rule.LWW, "n1", "n2", "n3", "n4")
            .happens(new JournalEvent.ClockChanged("n1", -60_000))
            .play("n2+milk n1+eggs");
    long position = run.entries().size() - 1;
    var journal = run.play("n1>n2 n2>n3").journal();

    var rumour = Answers.rumour(journal, position, journal.end()).orElseThrow();

    assertThat(run.state("n3").items()).containsExactly(Item.MILK);
    assertThat(rumour.receipts()).containsOnlyKeys("n1", "n2", "n3");
    assertThat(rumour.receipts().get("n3").hop()).isEqualTo(2);
    assertThat(rumour.text()).contains(CartNames.operation(new Operation.Add(Item.EGGS)));
  }
}
