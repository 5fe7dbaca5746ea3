package hearsay.ui.model.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SimulatedMeansTest {
  private static final GossipMode RUMOUR = new GossipMode(GossipStyle.PUSH, 1, 1);

  @Test
  void meansAreThoseOfTheTextbook() {
    var result = SimulatedMeans.simulate(100, RUMOUR);

    assertThat(result.rounds().get(GossipStyle.PUSH)).isCloseTo(12.4, within(0.3));
    assertThat(result.rounds().get(GossipStyle.PULL)).isCloseTo(9.8, within(0.3));
    assertThat(result.rounds().get(GossipStyle.PUSH_PULL)).isCloseTo(6.5, within(0.3));
    assertThat(result.residue()).isCloseTo(0.18, within(0.03));
  }

  @Test
  void resultForAnEarlierSettingIsNeverReturned() {
    var tasks = new ArrayDeque<Runnable>();
    var means = new SimulatedMeans(tasks::add);
    assertThat(means.poll(3, RUMOUR)).isEmpty();
    assertThat(means.poll(2, RUMOUR)).isEmpty();
    assertThat(tasks).hasSize(1);

    tasks.remove().run();
    assertThat(means.poll(2, RUMOUR)).isEmpty();
    tasks.remove().run();
    assertThat(means.poll(2, RUMOUR)).contains(SimulatedMeans.simulate(2, RUMOUR));
    assertThat(means.poll(2, GossipMode.of(GossipStyle.PUSH))).isEmpty();
  }
}
