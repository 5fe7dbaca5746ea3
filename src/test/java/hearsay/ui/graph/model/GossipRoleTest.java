package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.base.text.Wording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.run.PlayedStory;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipRoleTest {
  @ParameterizedTest
  @CsvSource({
    "gossip push; n1+1, SPREADING, false",
    "gossip push; n2+1, NONE, true",
    "gossip push; n1+1; n2+1, SPREADING, true",
    "gossip push; n1+1; round, NONE, false",
    "gossip push stop after 1; n1+1; round, SPREADING, false",
    "gossip push stop after 1; n1+1; round; round, STOPPED, false",
    "gossip push stop after 1; n1+1; round; round; n2+1, STOPPED, true",
    "gossip push stop after 1; n1+1; round; round; crash n1, NONE, false",
    "n1+1, NONE, false"
  })
  void cardShowsItsRoleAndWhetherItIsBehind(String story, GossipRole role, boolean isBehind)
      throws Exception {
    var now = PlayedStory.of("nodes 2; " + story).latest();
    var card = firstCard(now, Lag.of(now));

    assertThat(card.role()).isEqualTo(role);
    assertThat(card.isBehind()).isEqualTo(isBehind);
    assertThat(card.accessibleText()).contains(role.text(), card.behindText());
  }

  @Test
  void storyQuestionKeepsTheColoursButNotTheCountOfMissingUpdates() throws Exception {
    var now = PlayedStory.of("nodes 2; gossip push; n1+1; n2+1").latest();
    var card = firstCard(now, Lag.of(now));
    var asked = card.without(Set.of(Concealed.CONCLUSIONS, Concealed.STATUS));

    assertThat(asked.role()).isEqualTo(GossipRole.SPREADING);
    assertThat(asked.fill()).isEqualTo(card.fill()).isNotEqualTo(Fill.BLANK);
    assertThat(asked.behindText()).isEqualTo(Wording.CARD_STATE.text("behind"));
  }

  @Test
  void lectureDoesNotSayWhatARestartWouldDo() throws Exception {
    var now = PlayedStory.of("nodes 2; crash n1").latest();
    var card = firstCard(now, Lag.of(now));

    assertThat(card.recoveryText()).isNotEmpty();
    assertThat(card.without(Set.of(Concealed.FUTURE)).recoveryText()).isEmpty();
  }

  @Test
  void screenReaderHearsOfCrashesAmongManyDiscs() throws Exception {
    var now = PlayedStory.of("nodes 13; gossip push; crash n2; crash n10").latest();

    assertThat(GraphDescription.of(now)).startsWith(Wording.GRAPH.text("heard.down", "n2, n10"));
  }

  @Test
  void lessonThatHidesWhoIsBehindHidesTheRoles() throws Exception {
    var now = PlayedStory.of("nodes 2; gossip push; n1+1").latest();

    assertThat(firstCard(now, Lag.NONE).role()).isEqualTo(GossipRole.NONE);
  }

  @Test
  void screenReaderHearsTheCalls() throws Exception {
    var now = PlayedStory.of("nodes 3; topology line; gossip pull; n1+1; round").latest();
    var texts = Texts.of(CallArrow.class, "rounds");

    assertThat(GraphDescription.of(now))
        .containsSubsequence(texts.get("call", "n2", "n1"), texts.get("reply.useful", "n1", "n2"));
  }

  private static CardModel firstCard(ClusterSnapshot now, Lag lag) {
    var ui =
        new CardModels.UiState(
            Map.of(), Map.of(), "", false, false, CardMarks.NONE.withLag(lag), Map.of());
    return requireNonNull(
        CardModels.of(now, List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0).get("n1"));
  }
}
