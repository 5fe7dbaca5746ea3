package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Step;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// *Next* and *Back* while rounds wait for the user.
@Tag("long")
class RoundStepsTest {
  private static final GossipMode MODE = new GossipMode(GossipStyle.PUSH, 1, 2);

  private final List<Integer> expected = new GossipSimulation(MODE, 20, 0).run(1).informed();
  private Presenter user;

  @BeforeEach
  void start() throws IOException {
    user =
        new Presenter(
            ClusterSettings.of(20)
                .withGossipMode(MODE)
                .withManual(true)
                .withHopNanos(100_000_000)
                .withHost(new MemoryHost()));
    user.increment("n1");
  }

  @AfterEach
  void stop() {
    user.close();
  }

  private List<Integer> curve() {
    return user.lab.now().rounds().curve().orElseThrow().informed();
  }

  @Test
  void nextPlaysOneRoundAndBackTakesItBack() {
    IntStream.range(0, 4).forEach(_ -> user.next());
    assertThat(curve()).isEqualTo(expected.subList(0, 5));

    user.back();
    assertThat(curve()).isEqualTo(expected.subList(0, 4));

    user.next();
    user.next();
    assertThat(curve()).isEqualTo(expected.subList(0, 6));
  }

  @Test
  void fastPressesPlayEachRoundAndStopWhenTheGossipIsOver() {
    user.act(it -> IntStream.range(0, 40).forEach(_ -> it.steps().next()));

    assertThat(curve()).isEqualTo(expected);
  }

  @Test
  void onePressTooManyLeavesTheBarToReportADeadRumour() {
    user.open("nodes 20; gossip push stop after 1; n1+1");

    IntStream.range(0, 20).forEach(_ -> user.next());

    assertThat(curve().getLast()).isLessThan(20);
    assertThat(user.lab.caption().text()).isEmpty();
  }

  @Test
  void nextDuringAutomaticRoundsPointsToManualMode() {
    user.model.gate().take(new Step.SetManual(false));
    user.model.steps().next();
    user.lab.pulse();

    assertThat(user.lab.caption().text()).isEqualTo(Texts.of(Steps.class).get("next.rounds"));
  }

  @Test
  void aPausedClusterRunsForOneRound() {
    user.act(it -> it.pace().togglePause());

    user.next();

    user.lab.until(() -> user.lab.now().isPaused() && curve().size() > 1);
    assertThat(curve()).isEqualTo(expected.subList(0, 2));
  }
}
