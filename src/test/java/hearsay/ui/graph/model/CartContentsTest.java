package hearsay.ui.graph.model;

import static hearsay.ui.graph.model.CartContent.Anomaly.CAME_BACK;
import static hearsay.ui.graph.model.CartContent.Anomaly.LOST;
import static hearsay.ui.graph.model.CartContent.Anomaly.NONE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.description.CartText;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.graph.CartWorld;
import hearsay.ui.graph.model.CartContent.Slot;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CartContentsTest {
  private static final Texts CART = Texts.of(CartContent.class, "cart");
  private static final Texts ROWS = Texts.of(Description.class, "rows");
  private static final String CONFLICT = "n1+milk n1>n2 n1-milk n2+eggs n1>n2 n2>n1";

  @Test
  void timestampNamesTheWinnerAndTheDiscardedCart() {
    var world = new CartWorld(Rule.LWW, 3).play(CONFLICT);

    var written =
        ROWS.get("written", Texts.of(CartText.class, "cart").get("stamp", "0:03.000", "n2"));

    assertThat(cart(world, "n1").slots()).map(Slot::isInCart).containsExactly(true, true, false);
    assertThat(content(world, "n1").notes(3))
        .map(Row::label)
        .containsExactly(written, ROWS.get("discarded", "−milk", "0:02.000"));
    assertThat(content(world, "n2").notes(3)).map(Row::label).containsExactly(written);
  }

  @Test
  void writeThatSawAllOthersDiscardsNothing() {
    var world = new CartWorld(Rule.LWW, 3).play(CONFLICT + " n1+bread");

    assertThat(content(world, "n1").notes(3)).noneMatch(row -> row.kind() == Kind.WARNING);
  }

  @Test
  void onlyTheSlowNodeSaysThatItIgnoredItsWrite() {
    var world =
        new CartWorld(Rule.LWW, 3).setClock("n2", -10_000).play("n1+milk n1>n2 n2+eggs n2>n1");

    var slow = content(world, "n2");

    assertThat(cart(world, "n2").clock()).contains(CartText.clockName(-10_000));
    assertThat(slow.notes(3).getLast().label())
        .isEqualTo(ROWS.get("ignored", "+eggs", "−0:08.000"));
    assertThat(slow.notes(1).getFirst().label()).contains("−0:08.000", "0:01.000");
    assertThat(content(world, "n1").notes(3)).noneMatch(row -> row.kind() == Kind.WARNING);
  }

  @Test
  void millisecondsAppearOnlyIfTheyDecide() {
    var world = new CartWorld(Rule.LWW, 2).setClock("n2", -999).play("n1+milk n2+eggs n2>n1");

    assertThat(content(world, "n1").notes(1).getFirst().label())
        .isEqualTo(ROWS.get("discarded.brief", "0:01.000", "0:01.001"));
  }

  @Test
  void tieNamesTheIdsInTheirOrderAsText() {
    var world = new CartWorld(Rule.LWW, 12).setClock("n10", -1_000).play("n4+milk n10+eggs n4>n10");

    assertThat(content(world, "n10").notes(1).getFirst().label())
        .isEqualTo(ROWS.get("tie", "n10", "n4"));
  }

  @Test
  void clockRunsOnlyWhereTimestampsDecide() {
    var marks = CardMarks.NONE.withClock(42_900);

    assertThat(List.of(Rule.LWW, Rule.SIBLINGS, Rule.OR_SET))
        .map(rule -> new CartWorld(rule, 2).setClock("n1", 10_000))
        .map(world -> requireNonNull(card(world, marks, "n1").content().cart()).time())
        .containsExactly("0:52 · " + CartText.clockName(10_000), "", "");
  }

  @Test
  void lostAndReturnedItemsAreMarkedUnlessThatRevealsAnAnswer() {
    var lost = new CartWorld(Rule.LWW, 2).play("n1+milk n2+eggs n2>n1");
    var back = card(new CartWorld(Rule.SIBLINGS, 2).play(CONFLICT), CardMarks.NONE, "n1");

    assertThat(cart(lost, "n1").slots()).map(Slot::anomaly).containsExactly(LOST, NONE, NONE);
    assertThat(requireNonNull(back.content().cart()).slots())
        .map(Slot::anomaly)
        .containsExactly(CAME_BACK, NONE, NONE);
    assertThat(back.accessibleText()).contains(CAME_BACK.text());
    assertThat(back.without(Set.of(Concealed.CONCLUSIONS, Concealed.PROGRESS)).accessibleText())
        .doesNotContain(CAME_BACK.text());
    assertThat(back.version()).isEmpty();
  }

  @Test
  void smallCardShowsBothSiblingsWithTheirWriters() {
    var world = new CartWorld(Rule.SIBLINGS, 12).play("n1+milk n1>n9 n1>n3 n9-milk n3+eggs n9>n3");

    assertThat(content(world, "n3").notes(2))
        .map(row -> row.brief() + " " + figures(row))
        .containsExactlyInAnyOrder("empty [1, 0, 1]", "milk, eggs [1, 1, 0]");
    assertThat(content(world, "n3").notes(2).getFirst().cells())
        .map(Cell::label)
        .containsExactly("n1", "n3", "n9");
  }

  @Test
  void eachSiblingHasItsVector() {
    var rows = content(new CartWorld(Rule.SIBLINGS, 3).play(CONFLICT), "n1").notes(3);

    assertThat(rows)
        .map(row -> row.brief() + " " + figures(row))
        .containsExactlyInAnyOrder("empty [2, 0, 0]", "milk, eggs [1, 1, 0]");
  }

  @Test
  void siblingsThatDoNotFitAreCountedAndStillSpoken() {
    var world =
        new CartWorld(Rule.SIBLINGS, 4).play("n1+milk n2+eggs n3+eggs n4+bread n2>n1 n3>n1 n4>n1");

    assertThat(content(world, "n1").notes(3))
        .hasSize(3)
        .endsWith(Row.text(CART.get("siblings.more", 2)));
    assertThat(card(world, CardMarks.NONE, "n1").accessibleText())
        .contains("n1:1", "n2:1", "n3:1", "n4:1");
  }

  @Test
  void dotsStandWithTheirItem() {
    var cart = content(new CartWorld(Rule.OR_SET, 3).play(CONFLICT + " n3+eggs n3>n1"), "n1");
    assertThat(requireNonNull(cart.cart()).slots())
        .map(slot -> slot.dots().stream().map(Cell::text).toList())
        .containsExactly(List.of(), List.of("n2·1", "n3·1"), List.of());
    assertThat(figures(cart.notes(1).getFirst())).containsExactly("2", "1", "1");
  }

  @Test
  void addingAgainHighlightsTheItem() {
    var world = new CartWorld(Rule.OR_SET, 3).play("n1+milk n1+eggs");
    var marks = new CardMarks(Map.of("n1", world.state("n1")), Set.of(), false);

    assertThat(requireNonNull(card(world.play("n1+milk"), marks, "n1").content().cart()).slots())
        .map(Slot::isChanged)
        .containsExactly(true, false, false);
  }

  @Test
  void hiddenSetupRevealsOnlyTheItems() {
    assertThat(Rule.CARTS)
        .map(rule -> new CartWorld(rule, 3).play("n1+milk"))
        .map(world -> card(world, CardMarks.STATE_HIDDEN, "n1").content())
        .containsOnly(
            card(new CartWorld(Rule.LWW, 3).play("n1+milk"), CardMarks.STATE_HIDDEN, "n1")
                .content());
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
  void screenReaderHearsTheItemsOfEveryNode() {
    var snapshot = new CartWorld(Rule.LWW, 2).play("n1+milk n1+eggs").snapshot();

    assertThat(GraphDescription.of(snapshot))
        .contains(
            CART.get("heard.says", "n1", "milk, eggs"), CART.get("heard.says", "n2", "empty"));
  }

  private static List<String> figures(Row row) {
    return row.cells().stream().map(Cell::figure).toList();
  }

  private static CardContent content(CartWorld world, String node) {
    return card(world, CardMarks.NONE, node).content();
  }

  private static CartContent cart(CartWorld world, String node) {
    return requireNonNull(card(world, CardMarks.NONE, node).content().cart());
  }

  private static CardModel card(CartWorld world, CardMarks marks, String node) {
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    return requireNonNull(
        CardModels.of(world.snapshot(), List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0)
            .get(node));
  }
}
