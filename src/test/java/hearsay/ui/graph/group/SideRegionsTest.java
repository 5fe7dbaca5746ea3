package hearsay.ui.graph.group;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.Group;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class SideRegionsTest {
  @ParameterizedTest
  @EnumSource
  void aRegionHoldsItsOwnCardsAndTouchesNoOthers(Topology topology) {
    var text = TextSize.of(DetailLevel.LECTURE, false, 1);
    for (var count : List.of(5, 12)) {
      var world = GraphWorld.of(topology, count);
      var plan = ClusterLayout.plan(1366, 530, world.snapshot(), Map.of(), text);
      var names = new ArrayList<>(world.names);
      for (var size = 1; size <= count / 2; size++) {
        var sides =
            List.of(
                new Group(0, Set.copyOf(names.subList(size, count)), Set.of()),
                new Group(1, Set.copyOf(names.subList(0, size)), Set.of()));

        var regions = SideRegions.of(sides, plan);

        for (var side : sides) {
          var parts = regions.get(side);
          assertThat(SideRegions.cards(plan, side, true))
              .as("%s", side)
              .allMatch(card -> parts.stream().anyMatch(part -> part.contains(card)));
          assertThat(SideRegions.cards(plan, side, false))
              .as("%s", side)
              .noneMatch(card -> parts.stream().anyMatch(part -> part.touches(card)));
        }
        Collections.shuffle(names, new Random(size));
      }
    }
  }
}
