package hearsay.journal;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEvent;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CustomRuleWeightTest {
  @Test
  void textOfStatesAndFaultsCountsTowardsTheJournalsMemory() {
    var text = "x".repeat(10_000);
    var none = PnCounter.empty();
    var counter = new CustomCounterState(none, none, "1", BigInteger.ONE, text);
    var cart =
        new CartState(Rule.CUSTOM_CART, none, "1", new CartView(Set.of(), new Basis.Printed(text)));

    assertThat(
            List.<JournalEvent>of(
                new JournalEvent.OperationsApplied("n1", 1, 0, counter, counter),
                new JournalEvent.OperationsApplied("n1", 1, 0, cart, cart),
                new JournalEvent.RuleFailed("n1", Detail.of("card.refused", text))))
        .allMatch(event -> EntryWeight.bytes(event) > text.length());
  }
}
