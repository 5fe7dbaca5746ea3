package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.PlayedStory;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.LinkWeight;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RingInRoundsTest {
  @Test
  void ringIsABandAroundAnEmptyMiddle() throws Exception {
    var now = PlayedStory.of("nodes 25; topology ring; gossip push").latest();
    var plan = plan(now);

    assertThat(
            LinkFrames.of(now, LinkFrames.pairs(now, plan), plan, LinkFrames.Emphasis.NONE).lines())
        .hasSize(25)
        .allMatch(it -> it.weight() == LinkWeight.BAND);
    assertThat(hasNodeInTheMiddle(plan)).isFalse();
  }

  @Test
  void meshOfTheSameSizeFillsTheStage() throws Exception {
    assertThat(hasNodeInTheMiddle(plan(PlayedStory.of("nodes 25; gossip push").latest()))).isTrue();
  }

  private static CardPlan plan(ClusterSnapshot now) {
    return ClusterLayout.plan(900, 600, now, Map.of(), TextSize.of(DetailLevel.LECTURE, false, 1));
  }

  private static boolean hasNodeInTheMiddle(CardPlan plan) {
    return plan.boxes().values().stream().anyMatch(new Box(350, 200, 200, 200)::overlaps);
  }
}
