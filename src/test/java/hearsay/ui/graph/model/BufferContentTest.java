package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.base.text.Wording;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.journal.event.JournalEvent;
import hearsay.story.Stories;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferContentTest {
  private static final Texts STATE = Texts.of(CardContent.class, "state");
  private static final Texts ROWS = Texts.of(Description.class, "rows");

  private static final String TWO_AUTHORS = "n1+1>m1 m1>n2 n2-1>m2 m2>n3";

  @Test
  void causalOrderShowsTheBufferedOperationAndWhatItNeeds() throws Exception {
    var card = n3(play(Rule.OPERATIONS_CAUSAL, TWO_AUTHORS));

    var buffer = card.content();
    assertThat(buffer.rows(Kind.DELIVERED).getFirst().content()).isEqualTo("D=(0, 0, 0)");
    assertThat(buffer.rows(Kind.BUFFERED))
        .extracting(Row::sentence)
        .containsExactly("m2 −1 V=(1, 1, 0)");
    assertThat(card.accessibleText()).contains("m2 −1", ROWS.get("buffer.until", "m1"));
    assertThat(card.without(Set.of(Concealed.CONCLUSIONS, Concealed.PROGRESS)).accessibleText())
        .contains("m2")
        .doesNotContain("m1");
  }

  @Test
  void fifoOrderShowsOnlyItsVectorAndItsBuffer() throws Exception {
    assertThat(n3(play(Rule.OPERATIONS_FIFO, TWO_AUTHORS)).content().sentences())
        .containsExactly(ROWS.get("delivered") + " D=(0, 1, 0)", ROWS.get("buffer.empty"));
  }

  @Test
  void arrivalOrderShowsOnlyTheValueOnAPlainCard() throws Exception {
    var journal = play(Rule.OPERATIONS_ARRIVAL, TWO_AUTHORS);

    assertThat(n3(journal).value()).isEqualTo("−1");
    assertThat(n3(journal).content().rows()).isEmpty();
    assertThat(CardForm.of(journal.latest())).isEqualTo(CardForm.COUNTER);
  }

  @ParameterizedTest
  @CsvSource({"PN, ''", "VERSIONED, v1"})
  void gossipInRoundsShowsAVersionOnlyIfItDecidesTheMerge(Rule rule, String version)
      throws Exception {
    assertThat(n3(play(rule, "nodes 3; gossip push; n3+1")).version()).isEqualTo(version);
  }

  @Test
  void anOperationCardHasNoVersionButStillSpeaksItsValue() throws Exception {
    var card = n3(play(Rule.OPERATIONS_FIFO, "n1+12>m1 m1>n3"));

    assertThat(card.version()).isEmpty();
    assertThat(card.isStateKnown()).isTrue();
    assertThat(card.accessibleText()).contains(Wording.GRAPH.text("spoken.value", "12"));
    assertThat(n3(play(Rule.PN, "n1+12>m1 m1>n3")).version()).isEqualTo("v12");
  }

  @Test
  void operationsLeaveTheBufferWhenTheValueChanges() throws Exception {
    var journal =
        play(
            Rule.OPERATIONS_FIFO,
            "n1+1>m1 n1+2>m2 n1+3>m3 n1+4>m4 n1+5>m5 m5>n3 m3>n3 m2>n3 m1>n3");

    var card = n3(journal);

    assertThat(card.value()).isEqualTo("6");
    assertThat(names(card.content())).containsExactly("m5");
  }

  @Test
  void longBufferListsItsOldestOperationsAndCountsAll() throws Exception {
    var story = new StringBuilder("n1+1>m1");
    for (var i = 2; i <= 23; i++) {
      story.append(" n1+1>m%d m%d>n3".formatted(i, i));
    }

    var buffer = n3(play(Rule.OPERATIONS_FIFO, story.toString())).content();

    assertThat(names(buffer)).hasSize(20).startsWith("m2", "m3", "m4", "m5");
    assertThat(buffer.bufferedText()).isEqualTo(STATE.get("buffer.count", 22));
  }

  @Test
  void neitherACrashedNodeNorAStateBasedCounterShowsABuffer() throws Exception {
    var journal = new Journal(() -> 0);
    for (var entry : play(Rule.OPERATIONS_CAUSAL, TWO_AUTHORS).read(0, Integer.MAX_VALUE)) {
      journal.append(entry.event());
    }
    assertThat(n3(journal).content().has(Kind.DELIVERED)).isTrue();

    journal.append(new JournalEvent.NodeCrashed("n3"));

    assertThat(n3(journal).content().has(Kind.DELIVERED)).isFalse();
    assertThat(n3(play(Rule.PN, TWO_AUTHORS)).content().has(Kind.DELIVERED)).isFalse();
  }

  private static Journal play(Rule rule, String story) throws Exception {
    return Stories.record(rule, story).journal();
  }

  private static List<String> names(CardContent buffer) {
    return buffer.rows(Kind.BUFFERED).stream()
        .map(row -> row.label().replaceFirst(" .*", ""))
        .toList();
  }

  private static CardModel n3(Journal journal) {
    var snapshot = journal.latest();
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, CardMarks.NONE, Map.of());
    return requireNonNull(
        CardModels.of(snapshot, List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0).get("n3"));
  }
}
