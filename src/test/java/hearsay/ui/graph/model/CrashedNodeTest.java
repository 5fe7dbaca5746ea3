package hearsay.ui.graph.model;

import static hearsay.base.text.Wording.CARD_STATE;
import static hearsay.base.text.Wording.GRAPH;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.export.TextFormat;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Stories;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CrashedNodeTest {
  static List<Rule> rules() {
    return Rule.BUILT_IN;
  }

  @ParameterizedTest
  @MethodSource("rules")
  void nothingThatIsShownDependsOnTheStateBeforeTheCrash(Rule rule) throws Exception {
    var update = "nodes 2; n2+" + (rule.type().isCounter() ? "7" : "milk") + ">m1; ";
    var hadUpdate = Stories.record(rule, update + "m1>n1; crash n1").journal();
    var hadNothing = Stories.record(rule, update + "crash n1").journal();
    var card = card(hadUpdate.latest());

    assertThat(card).isEqualTo(card(hadNothing.latest()));
    assertThat(List.of(card.value(), card.shortValue(), card.version())).containsOnly("");
    assertThat(card.content().rows()).isEmpty();
    assertThat(card.accessibleText()).contains(CARD_STATE.text("emptied"));
    assertThat(GraphDescription.of(hadUpdate.latest()))
        .isEqualTo(GraphDescription.of(hadNothing.latest()));
    for (var format : List.of(TextFormat.DOT, TextFormat.GRAPHML)) {
      assertThat(export(hadUpdate, format)).isEqualTo(export(hadNothing, format));
    }
  }

  @Test
  void anErasedDiskShowsOnTheCardUntilTheRestart() throws Exception {
    var story = "nodes 2; log on; n1+1; crash n1; erase n1";
    var erased = CARD_STATE.text("erased");
    var card = card(Stories.record(Rule.PN, story).journal().latest());
    var presented = card.without(Set.of(Concealed.FUTURE, Concealed.CONCLUSIONS));

    assertThat(presented.emptiedText()).isEqualTo(erased);
    assertThat(presented.badgeText(CardSize.SMALL)).isEqualTo(erased);
    assertThat(presented.badgeText(CardSize.TINY)).isEqualTo(erased);
    assertThat(card.accessibleText()).containsOnlyOnce(erased);
    assertThat(card.opened().emptiedText()).isEqualTo(CARD_STATE.text("emptied"));
    assertThat(card(Stories.record(Rule.PN, story + "; restart n1").journal().latest()).isErased())
        .isFalse();
  }

  @Test
  void aCrashDoesNotChangeTheFormOfTheCards() throws Exception {
    var journal = Stories.record(Rule.OPERATIONS_CAUSAL, "nodes 1; crash n1").journal();

    assertThat(CardForm.of(journal.latest())).isEqualTo(CardForm.BUFFER);
  }

  @Test
  void aVersionThatWasOnlyInMemoryIsNotCalledSaved() {
    var story = Story.logged(Rule.VERSIONED, "n1", "n2").click("n1", 1).logged("n1");
    story.tell("n1", "n2").click("n2", 1).tell("n2", "n1").crash("n1");

    assertThat(card(story.spread(1).latest()).recoveryText())
        .isEqualTo(GRAPH.text("disk.version", "1"));
  }

  private static CardModel card(ClusterSnapshot now) {
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, CardMarks.NONE, Map.of());
    var cards =
        CardModels.of(now, now.groups(), CardPlan.EMPTY.collapsed(), ui, Highlights.NONE, 0);
    return requireNonNull(cards.get("n1"));
  }

  private static String export(Journal journal, TextFormat format) throws Exception {
    var text = new StringBuilder();
    format.write(journal, journal.begin(), journal.end(), text, _ -> {});
    return text.toString();
  }
}
