package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.run.PlayedStory;
import hearsay.ui.graph.RoundLayout;
import hearsay.ui.model.pulse.MessageFilter;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundMessagesTest {
  @ParameterizedTest
  @CsvSource({
    "PN, pull, request",
    "VERSIONED, pull, request",
    "PN, push-pull, request",
    "PN, push stop after 1, feedback"
  })
  void everyMessageIsDrawnWithABadgeEvenAfterConvergence(Rule rule, String mode, String word)
      throws Exception {
    var journal = PlayedStory.of(rule, "nodes 2; gossip " + mode + "; n1+1; round; round");
    var plan = RoundLayout.plan(journal.latest());
    var filter = new MessageFilter(() -> journal);
    var figures = new HashSet<String>();

    for (long position = journal.begin(); position < journal.end(); position++) {
      var now = journal.snapshotAt(position);
      filter.onFrame(
          new ShownMoment(now, now, List.of(), true, false, 0, 0),
          MessageFilter.Mode.CATCHING_UP,
          null);
      var table = FlightTable.inSlowMotion(now, plan, filter.shown(), List.of());

      assertThat(table.size()).isEqualTo(now.flights().size());
      for (int dot = 0; dot < table.size(); dot++) {
        assertThat(table.content(dot).cells()).hasSize(1);
        figures.add(table.content(dot).cells().getFirst().figure());
      }
    }
    assertThat(figures)
        .containsExactlyInAnyOrder("1", Texts.of(MessageContent.class, "rounds").get(word));
  }
}
