package hearsay.ui.graph.group;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideLabelPlacementTest {
  @Test
  void sideLabelsLeaveRoomForRequestLabels() {
    var names = List.of("n1", "n2", "n3", "n4", "n5");
    var now =
        Story.of(Rule.PN, names.toArray(String[]::new))
            .happens(new JournalEvent.ConsistencyChanged(Consistency.MAJORITY))
            .partition(Set.of("n1", "n4", "n5"), Set.of("n2", "n3"))
            .snapshot();
    var text = TextSize.of(DetailLevel.LECTURE, false, 1);
    var groups = List.copyOf(now.groups());
    var size = GroupText.labelSize(groups, text.smallest());
    var legend = new Box(650, 0, 230, 105);
    for (var height = 540; height <= 660; height += 20) {
      var plan = CardLayout.plan(880, height, names, "mesh", Map.of(), text);
      var links = DrawnLinks.of(now, plan, groups, LinkFrames.Emphasis.NONE);
      var around =
          new HullLayout.Surroundings(
              plan, links, new Box(0, 0, 880, height), size, List.of(legend));
      var labels =
          HullLayout.hulls(groups, around.withRequestLabels(now)).stream()
              .flatMap(hull -> hull.labelBounds(size.width(), size.height()))
              .toList();

      for (var card : plan.boxes().values()) {
        var request = new Box(card.x(), card.bottom(), card.width(), 20);
        assertThat(labels).as("height %d", height).hasSize(2).noneMatch(request::overlaps);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1366, 530, false",
    "1366, 553, true",
    "1366, 520, true",
    "1024, 530, false",
    "1024, 560, true",
    "1920, 830, true"
  })
  void theLabelsOfFiveNodesCoverNoLinkCardOrBadge(int width, int height, boolean isProjector) {
    var names = List.of("n1", "n2", "n3", "n4", "n5");
    var now =
        Story.of(Rule.PN, names.toArray(String[]::new))
            .happens(new JournalEvent.ConsistencyChanged(Consistency.MAJORITY))
            .partition(Set.of("n1", "n4", "n5"), Set.of("n2", "n3"))
            .snapshot();
    var text = TextSize.of(DetailLevel.LECTURE, isProjector, 1);
    var size = GroupText.labelSize(now.sides(), text.notes());
    var plan = CardLayout.plan(width, height, names, "mesh", Map.of(), text);
    var links = DrawnLinks.of(now, plan, now.sides(), LinkFrames.Emphasis.NONE);
    var around =
        new HullLayout.Surroundings(plan, links, new Box(0, 0, width, height), size, List.of());

    var hulls = HullLayout.hulls(now.sides(), around.withRequestLabels(now));

    assertThat(hulls).map(Hull::isBrief).containsExactly(false, false);
    for (var hull : hulls) {
      var label = hull.labelBounds(size.width(), size.height()).findAny().orElseThrow();
      assertThat(links.lines()).noneMatch(line -> line.segment().crosses(label.grown(20)));
      assertThat(plan.boxes().values()).noneMatch(label::overlaps);
      assertThat(plan.badges()).noneMatch(label::overlaps);
    }
  }
}
