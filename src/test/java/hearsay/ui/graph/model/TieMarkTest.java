package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TieMarkTest {

  /// The cards of n1 and n2, which have both written version 1, and of n3.
  private static List<CardModel> cards() {
    return cards(beforeTheLastMessage().tell("n2", "n1"));
  }

  private static Story beforeTheLastMessage() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1).click("n2", 1);
    return story.tell("n1", "n3").tell("n1", "n2");
  }

  private static List<CardModel> cards(Story story) {
    var now = story.snapshot();
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, CardMarks.NONE, Map.of());
    var cards = CardModels.of(now, List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0);
    return List.copyOf(new TreeMap<>(cards).values());
  }

  @Test
  void noCardIsMarkedBeforeBothStatesHaveMet() {
    assertThat(cards(beforeTheLastMessage()))
        .allMatch(card -> card.harmText().isEmpty())
        .noneMatch(card -> card.lineKind() == CardModel.LineKind.WARNING);
  }

  @Test
  void eachWriterHasOneLabel() {
    assertThat(cards()).map(CardModel::harmText).containsExactly("+1 → v1", "+1 → v1", "");
    assertThat(cards()).noneMatch(card -> card.lineKind() == CardModel.LineKind.WARNING);
  }

  @Test
  void aLessonThatHidesTheStatusHidesTheTie() {
    assertThat(cards().getFirst().without(Set.of(Concealed.STATUS)).tie()).isEmpty();
  }

  @Test
  void anOpenQuestionHidesTheMarks() {
    assertThat(cards().subList(0, 2))
        .map(card -> card.without(Set.of(Concealed.CONCLUSIONS)))
        .allMatch(card -> card.harmText().isEmpty())
        .noneMatch(card -> card.lineKind() == CardModel.LineKind.WARNING);
  }
}
