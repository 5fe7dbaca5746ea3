package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.verdict.Lag;
import hearsay.run.PlayedStory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShadesTest {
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
  void shadesAddUpToTheCurveAndReplaceTheArrows(String story) throws Exception {
    var journal = PlayedStory.of(SETUP + story);
    var now = journal.latest();
    var informed = now.rounds().curve().orElseThrow().informed();

    var shades = new Shades().at(journal, now).values();

    assertThat(
            IntStream.range(0, informed.size())
                .map(round -> (int) shades.stream().filter(it -> it.round() <= round).count()))
        .containsExactlyElementsOf(informed);
    assertThat(CallArrow.of(now)).isEmpty();
  }

  @Test
  void earlierRoundIsStrongerAndARepairHasItsOwnStyle() throws Exception {
    var journal = PlayedStory.of(SETUP + "push stop after 1; n1+1; gossip pull");
    var curve = journal.latest().rounds().curve().orElseThrow();
    var first = Shade.of(0, curve);
    var last = Shade.of(curve.lastUsefulRound(), curve);

    assertThat(first.strength()).isGreaterThan(last.strength());
    assertThat(first.style()).isEqualTo(GossipStyle.PUSH);
    assertThat(last.style()).isEqualTo(GossipStyle.PULL);
  }

  @Test
  void bothHalvesOfARaceShareOneScale() throws Exception {
    var slow = PlayedStory.of(SETUP + "push; n1+1").latest().rounds().curve().orElseThrow();
    var fast = PlayedStory.of(SETUP + "push-pull; n1+1").latest().rounds().curve().orElseThrow();
    int end = fast.lastUsefulRound();

    assertThat(IntStream.rangeClosed(0, end))
        .allMatch(round -> Shade.of(round, fast).strength() == Shade.of(round, slow).strength());
    assertThat(Shade.of(end, fast).strength())
        .isGreaterThan(Shade.of(slow.lastUsefulRound(), slow).strength());
  }

  @Test
  void noShadeShowsBeforeTheEndOrDuringAQuestion() throws Exception {
    var running = PlayedStory.of("nodes 12; gossip push; n1+1; round");
    var ended = PlayedStory.of(SETUP + "push; n1+1");
    var marks = CardMarks.NONE.withShades(new Shades().at(ended, ended.latest()));

    assertThat(new Shades().at(running, running.latest())).isEmpty();
    assertThat(marks.withLag(Lag.NONE).shade("n1")).isNull();
    assertThat(marks.withLag(Lag.of(ended.latest())).shade("n1")).isNotNull();
  }
}
