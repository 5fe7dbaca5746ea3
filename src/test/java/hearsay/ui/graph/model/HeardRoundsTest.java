package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.verdict.Lag;
import hearsay.run.PlayedStory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeardRoundsTest {
  private static final String SETUP = "nodes 12; seed 7; manual off; gossip ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "push; n1+1",
        "pull; n1+1; n2+1",
        "push-pull; isolate n3; n1+1",
        "push; manual on; n1+1; n2+1; manual off",
        "push stop after 1; n1+1"
      })
  void roundsAddUpToTheCurveAndReplaceTheArrows(String story) throws Exception {
    var journal = PlayedStory.of(SETUP + story);
    var now = journal.latest();
    var informed = now.rounds().curve().orElseThrow().informed();

    var rounds = new HeardRounds().at(journal, now).values();

    assertThat(
            IntStream.range(0, informed.size())
                .map(round -> (int) rounds.stream().filter(it -> it <= round).count()))
        .containsExactlyElementsOf(informed);
    assertThat(CallArrow.of(now)).isEmpty();
  }

  @Test
  void noRoundShowsBeforeTheEndOrDuringAQuestion() throws Exception {
    var running = PlayedStory.of("nodes 12; gossip push; n1+1; round");
    var ended = PlayedStory.of(SETUP + "push; n1+1");
    var marks = CardMarks.NONE.withHeard(new HeardRounds().at(ended, ended.latest()));

    assertThat(new HeardRounds().at(running, running.latest())).isEmpty();
    assertThat(marks.withLag(Lag.NONE).heardRound("n1")).isEmpty();
    assertThat(marks.withLag(Lag.of(ended.latest())).heardRound("n1")).hasValue(0);
  }
}
