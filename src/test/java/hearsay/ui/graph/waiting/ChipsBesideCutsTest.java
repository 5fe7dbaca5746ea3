package hearsay.ui.graph.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ChipsBesideCutsTest {
  @ParameterizedTest
  @CsvSource({
    "3, true, n1-n3",
    "3, true, n2-n3",
    "4, true, n2-n4",
    "4, false, n2-n4",
    "5, false, n2-n5"
  })
  void aMessageStaysOnItsLinkAndCoversNoCutMark(int nodes, boolean isInside, String cut)
      throws Exception {
    var story = Story.parse("nodes %d; n1+1>m1; keep m1; cut %s".formatted(nodes, cut));
    var journal =
        StoryRecorder.record(story, ClusterSettings.of(nodes).withRule(Rule.VERSIONED)).journal();
    var now = journal.latest();
    var text = TextSize.of(DetailLevel.LECTURE, true, 1);
    for (var area : Stages.WHOLE) {
      var plan =
          ClusterLayout.plan(
              area.width(), area.height(), now.nodes().keySet(), now, Map.of(), text, isInside);
      var cards = new LinkRouter().route(plan.snapped(), now, area);
      var marks = LinkFrames.cutMarks(now, cards);

      var chips =
          ChipPlan.of(
              now, WaitHistory.of(journal, now), new ChipPlan.Room(cards, area, false, isInside));

      assertThat(marks).isNotEmpty();
      assertThat(chips).as("%s", area).hasSameSizeAs(now.waiting()).isNotEmpty();
      assertThat(chips).as("%s", area).allMatch(it -> it.box().overlapArea(marks) == 0);
      assertThat(chips).as("%s", area).allMatch(it -> it.link().distance(it.center()) < 1);
    }
  }
}
