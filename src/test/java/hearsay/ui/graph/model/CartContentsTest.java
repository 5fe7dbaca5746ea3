package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.graph.CartWorld;
import hearsay.ui.graph.model.CartContent.Row;
import hearsay.ui.graph.model.CartContent.Slot;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.entry.CartText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CartContentsTest {
  private static final Texts CART = Texts.of(CartContent.class, "cart");
  private static final String CONFLICT = "n1+milk n1>n2 n1-milk n2+eggs n1>n2 n2>n1";

  @Test
  void timestampNamesTheWinnerAndTheDiscardedCart() {
    var world = new CartWorld(Rule.LWW, 3).play(CONFLICT);

    for (var node : List.of("n1", "n2")) {
      assertThat(cart(world, node).slots()).map(Slot::isInCart).containsExactly(true, true, false);
      assertThat(cart(world, node).rows())
          .map(Row::text)
          .containsExactly(
              CART.get("written", Texts.of(CartText.class, "cart").get("stamp", "0:03.000", "n2")),
              CART.get("discarded", "n1", "0:02.000"));
    }
  }

  @Test
  void writeThatSawAllOthersDiscardsNothing() {
    var world = new CartWorld(Rule.LWW, 3).play(CONFLICT + " n1+bread");

    assertThat(cart(world, "n1").rows().getLast())
        .isEqualTo(Row.of(CART.get("clock", NodeCommands.clockName(0))));
  }

  @Test
  void slowNodeSaysWhyItsClickChangedNothing() {
    var world =
        new CartWorld(Rule.LWW, 3).setClock("n2", -10_000).play("n1+milk n1>n2 n2+eggs n2>n1");

    var slow = cart(world, "n2");

    assertThat(slow.clock()).contains(NodeCommands.clockName(-10_000));
    assertThat(slow.rows().getLast().text()).isEqualTo(CART.get("ignored", "+eggs", "−0:08.000"));
    assertThat(slow.summary().text()).contains("−0:08.000", "0:01.000");
    assertThat(cart(world, "n1").rows().getLast().text())
        .isEqualTo(CART.get("discarded", "n2", "−0:08.000"));
  }

  @Test
  void eachSiblingHasItsVector() {
    var rows = cart(new CartWorld(Rule.SIBLINGS, 3).play(CONFLICT), "n1").rows();

    assertThat(rows)
        .map(row -> row.brief() + " " + figures(row))
        .containsExactlyInAnyOrder("empty [2, 0, 0]", "milk, eggs [1, 1, 0]");
  }

  @Test
  void siblingsThatDoNotFitAreCountedAndStillSpoken() {
    var world =
        new CartWorld(Rule.SIBLINGS, 4).play("n1+milk n2+eggs n3+eggs n4+bread n2>n1 n3>n1 n4>n1");

    assertThat(cart(world, "n1").rows()).hasSize(3).endsWith(Row.of(CART.get("siblings.more", 2)));
    assertThat(card(world, CardMarks.NONE, "n1").accessibleText())
        .contains("n1:1", "n2:1", "n3:1", "n4:1");
  }

  @Test
  void dotsStandWithTheirItem() {
    var cart = cart(new CartWorld(Rule.OR_SET, 3).play(CONFLICT + " n3+eggs n3>n1"), "n1");

    assertThat(cart.slots())
        .map(slot -> slot.dots().stream().map(CartContent.Dot::text).toList())
        .containsExactly(List.of(), List.of("n2·1", "n3·1"), List.of());
    assertThat(figures(cart.summary())).containsExactly("2", "1", "1");
  }

  @Test
  void addingAgainHighlightsTheItem() {
    var world = new CartWorld(Rule.OR_SET, 3).play("n1+milk n1+eggs");
    var marks = new CardMarks(Map.of("n1", world.state("n1")), Set.of(), false);

    assertThat(requireNonNull(card(world.play("n1+milk"), marks, "n1").cart()).slots())
        .map(Slot::isChanged)
        .containsExactly(true, false, false);
  }

  @Test
  void hiddenSetupRevealsOnlyTheItems() {
    assertThat(Rule.CARTS)
        .map(rule -> new CartWorld(rule, 3).play("n1+milk"))
        .map(world -> card(world, CardMarks.STATE_HIDDEN, "n1").cart())
        .containsOnly(
            card(new CartWorld(Rule.LWW, 3).play("n1+milk"), CardMarks.STATE_HIDDEN, "n1").cart());
  }

  @Test
  void crashedNodeCountsItsLostUpdates() {
    var world = new CartWorld(Rule.OR_SET, 3).play("n1+milk n1-milk");
    world.journal().append(new JournalEvent.NodeCrashed("n1"));

    var card = card(world, CardMarks.NONE, "n1");

    assertThat(card.lostText()).isEqualTo(CART.get("lost", 2));
    assertThat(card.recoveryText()).isEqualTo(CART.get("disk.none"));
  }

  @Test
  void agreementOnAnUnexpectedCartIsNotShownAsConverged() {
    assertThat(List.of(Rule.LWW, Rule.SIBLINGS, Rule.OR_SET))
        .map(rule -> CardModels.isConverged(new CartWorld(rule, 2).play(CONFLICT).snapshot()))
        .containsExactly(false, false, true);
  }

  @Test
  void screenReaderHearsTheItemsOfEveryNode() {
    var snapshot = new CartWorld(Rule.LWW, 2).play("n1+milk n1+eggs").snapshot();

    assertThat(GraphDescription.of(snapshot))
        .contains(
            CART.get("heard.says", "n1", "milk, eggs"), CART.get("heard.says", "n2", "empty"));
  }

  private static List<String> figures(Row row) {
    return row.vector().stream().map(CardCell::figure).toList();
  }

  private static CartContent cart(CartWorld world, String node) {
    return requireNonNull(card(world, CardMarks.NONE, node).cart());
  }

  private static CardModel card(CartWorld world, CardMarks marks, String node) {
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    return requireNonNull(
        CardModels.of(world.snapshot(), List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0)
            .get(node));
  }
}
