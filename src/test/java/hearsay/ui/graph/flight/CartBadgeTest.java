package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Description;
import hearsay.journal.description.Replicas;
import hearsay.ui.graph.CartWorld;
import java.util.List;
import org.junit.jupiter.api.Test;

class CartBadgeTest {
  private static final Texts ROWS = Texts.of(Description.class, "rows");

  @Test
  void messageShowsItsItemsAndWhatTheRuleDecidesBy() {
    var most = Replicas.MAX_ROW_ENTRIES;

    assertThat(lines(Rule.LWW, most))
        .containsExactly(
            "milk, eggs", Texts.of(CartText.class, "cart").get("stamp", "0:02.000", "n2"));
    assertThat(lines(Rule.SIBLINGS, most)).containsExactly("milk, eggs", "n1:1 n2:1");
    assertThat(lines(Rule.OR_SET, most))
        .containsExactly("milk n1·1", "eggs n2·1", ROWS.get("seen.brief") + " n1:1 n2:1");
  }

  @Test
  void shortLinkHasRoomOnlyForTheItems() {
    assertThat(lines(Rule.OR_SET, 3)).containsExactly("milk, eggs");
  }

  private static List<String> lines(Rule rule, int maxCells) {
    var world = new CartWorld(rule, 3).play("n1+milk n1>n2 n2+eggs");
    var message = new Message.CartPush(world.state("n2"));
    return MessageContent.of(message, Replicas.of(world.snapshot()), maxCells).cells().stream()
        .map(cell -> (cell.figure() + " " + cell.label()).strip())
        .toList();
  }
}
