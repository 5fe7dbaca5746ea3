package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.CustomWorld;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CustomContentTest {
  private static final Texts RULE = Texts.of(CardContent.class, "rule");

  @Test
  void cardShowsTheRulesValueAndStateAndNotTheHistory() {
    var world = new CustomWorld(2, Math::max).increment("n1").increment("n2").merge("n2", "n1");

    var card = card(world.snapshot(), "n1");

    assertThat(card.value()).isEqualTo("1");
    assertThat(card.content().rows()).map(Row::kind).containsExactly(Kind.PRINTED);
    assertThat(card.content().rows().getFirst().content()).isEqualTo("Counter( total=1)");
    assertThat(card.accessibleText()).contains("total=1", RULE.get("wrong.counter", "2"));
  }

  @Test
  void onlyAValueThatIsWrongForTheUpdatesSeenIsMarked() {
    var world = new CustomWorld(2, Math::max).increment("n1").increment("n2").merge("n2", "n1");

    assertThat(card(world.snapshot(), "n1").content().correction())
        .isEqualTo(RULE.get("wrong.counter", "2"));
    assertThat(card(world.snapshot(), "n2").content().correction()).isEmpty();
    assertThat(
            card(world.snapshot(), "n1")
                .without(Set.of(Concealed.CONCLUSIONS, Concealed.PROGRESS))
                .content()
                .correction())
        .isEmpty();
  }

  @Test
  void cartIsMarkedWithTheExpectedCartOfTheUpdatesSeen() {
    var snapshot = CustomWorld.growingCart(2).play("n1+milk n1+eggs n1>n2 n1-milk").snapshot();

    assertThat(card(snapshot, "n1").content().correction())
        .isEqualTo(RULE.get("wrong.cart", CartNames.items(List.of(Item.EGGS))));
    assertThat(card(snapshot, "n2").content().correction()).isEmpty();
  }

  @Test
  void lettersTellStatesApartUntilAllAreEqual() {
    var world = new CustomWorld(3, Math::max).increment("n1").increment("n3");
    assertThat(letters(world.snapshot())).containsExactly("α", "β", "α");
    assertThat(card(world.snapshot(), "n2").content().differsAt())
        .isEqualTo("Counter( total=".length());

    world.merge("n1", "n2");

    assertThat(letters(world.snapshot())).containsOnly("");
  }

  @Test
  void crashedNodeShowsNoStateAndNoMark() {
    var world = new CustomWorld(2, Math::max).increment("n1").increment("n2").merge("n2", "n1");
    world.journal().append(new JournalEvent.NodeCrashed("n1"));

    assertThat(card(world.snapshot(), "n1").content()).isEqualTo(CardContent.NONE);
  }

  private static List<String> letters(ClusterSnapshot snapshot) {
    return Stream.of("n1", "n2", "n3")
        .map(node -> card(snapshot, node).content().letter())
        .toList();
  }

  private static CardModel card(ClusterSnapshot snapshot, String node) {
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, CardMarks.NONE, Map.of());
    return requireNonNull(
        CardModels.of(snapshot, List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0).get(node));
  }
}
