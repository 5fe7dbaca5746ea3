package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.story.Stories;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks how a card shows that it is behind, and that it has caught up.
class BehindTest {
  private static final Texts STATE = Texts.of(CardModel.class, "state");

  @ParameterizedTest
  @CsvSource({
    "PN, nodes 3; n1+10>m1 m1>n3 n2+5 n2-5, 2, n2",
    "PN, nodes 3; n1+1>m1 m1>n3 n1+1 n2+1, 2, n1 n2",
    "VERSIONED, nodes 3; n1+1 n1-1, 2, ''",
    "OR_SET, nodes 3; n1+milk n1>m1 m1>n3 n2+eggs, 1, n2",
    "OPERATIONS_CAUSAL, n1+7>m1 m1>n2 n2-1>m2 m2>n3, 2, ''",
    "OPERATIONS_ARRIVAL, nodes 3; n1+1>m1 m1>n2 m1>n2, 1, ''"
  })
  void countsMissingUpdatesAndMarksTheirEntries(Rule rule, String story, int count, String entries)
      throws Exception {
    var card = card(Stories.record(rule, story).journal().latest(), "n3");

    assertThat(card.behindText()).isEqualTo(STATE.get("behind.count", count));
    assertThat(card.accessibleText()).contains(card.behindText());
    assertThat(String.join(" ", missingEntries(card))).isEqualTo(entries);
  }

  @ParameterizedTest
  @CsvSource({"PN, nodes 3; n1+1>m1 m1>n3", "VERSIONED, nodes 3; n3+1 n1+1 n2+1"})
  void nodeWithEveryAvailableUpdateIsNotMarked(Rule rule, String story) throws Exception {
    var card = card(Stories.record(rule, story).journal().latest(), "n3");

    assertThat(card.isBehind()).isFalse();
    assertThat(missingEntries(card)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"LWW", "SIBLINGS", "OR_SET"})
  void cartMarksTheItemsOfMissingUpdates(Rule rule) throws Exception {
    var journal = Stories.record(rule, "nodes 3; n1+milk n1>m1 m1>n3 n1+eggs").journal();
    var card = card(journal.latest(), "n3");

    assertThat(requireNonNull(card.content().cart()).slots())
        .filteredOn(slot -> slot.missing() != null)
        .map(slot -> slot.item().keyword())
        .containsExactly("eggs");
    assertThat(card.accessibleText()).contains(STATE.get("missing", "n1"));
  }

  @Test
  void longPrintedStateKeepsItsLastField() {
    var milk = "Tag[item=\"milk\", node=\"n1\", number=1]";
    var eggs = "Tag(item='eggs', node='n1', number=2)";
    var state = "State[added={%s, %s}, removed={%s}]".formatted(eggs, milk, milk);

    assertThat(StateExcerpt.of(state, 13, new StateExcerpt.Room(80, 1, _ -> 1)).lines())
        .containsExactly("State[added={(eggs, n1, 2), (milk, n1, 1)}, removed={(milk, n1, 1)}]");
    assertThat(StateExcerpt.of(state, 13, new StateExcerpt.Room(200, 1, _ -> 1)).lines())
        .containsExactly(state);
  }

  private static List<String> missingEntries(CardModel card) {
    return card.content().rows().stream()
        .flatMap(row -> row.cells().stream())
        .filter(cell -> cell.is(Mark.MISSING))
        .map(Cell::label)
        .toList();
  }

  private static CardModel card(ClusterSnapshot snapshot, String node) {
    var marks = CardMarks.NONE.withLag(Lag.of(snapshot));
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    return requireNonNull(
        CardModels.of(snapshot, List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0).get(node));
  }
}
