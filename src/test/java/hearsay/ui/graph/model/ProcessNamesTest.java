package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.story.Story;
import hearsay.story.StoryRecorder;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessNamesTest {
  @Test
  void aCardShowsTheStorysNameBesideTheNodes() throws Exception {
    var story = Story.parse("nodes 2; names P; P+1");
    var end = StoryRecorder.record(story, ClusterSettings.of(1)).journal().latest();

    var cards =
        CardModels.of(
            end,
            List.of(),
            CollapsedNodes.NONE,
            CardModels.UiState.none(false, false),
            Highlights.NONE,
            end.atNanos());

    assertThat(cards.values()).map(CardModel::title).containsExactlyInAnyOrder("P (n1)", "n2");
  }
}
