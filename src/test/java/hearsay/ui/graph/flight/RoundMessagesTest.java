package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.FrameKey;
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
  @CsvSource({"PN, pull", "VERSIONED, pull", "PN, push-pull", "PN, push stop after 1"})
  void everyCallIsDrawnAndOnlyNewsHasAToken(Rule rule, String mode) throws Exception {
    var journal = PlayedStory.of(rule, "nodes 2; gossip " + mode + "; n1+1; round; round");
    var plan = RoundLayout.plan(journal.latest());
    var filter = new MessageFilter(() -> journal);
    var tokens = new HashSet<FrameKey>();

    for (long position = journal.begin(); position < journal.end(); position++) {
      var now = journal.snapshotAt(position);
      filter.onFrame(
          new ShownMoment(now, now, List.of(), true, false, 0, 0),
          MessageFilter.Mode.CATCHING_UP,
          null);
      var table = Flights.inSlowMotion(now, plan, filter.shown(), List.of());

      assertThat(table.size()).isEqualTo(now.flights().size());
      for (int dot = 0; dot < table.size(); dot++) {
        if (table.token(dot) != null) {
          tokens.add(table.frame(dot));
        }
      }
    }
    assertThat(tokens).hasSize(1);
  }
}
