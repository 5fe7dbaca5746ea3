package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CutMarksTest {
  @ParameterizedTest
  @EnumSource
  void eachCutAmongTwelveNodesHasAMarkThatAClickHits(Topology topology) {
    var world = GraphWorld.of(topology, 12);
    for (var width : List.of(1024, 1366)) {
      var plan = plan(world, width);
      for (var link : LinkFrames.pairs(world.snapshot(), plan)) {
        var frame = frame(world.severBoth(link.from(), link.to()), plan);
        world.heal(link.from(), link.to()).heal(link.to(), link.from());

        var mark = frame.marks().get(link);
        var rim = new Point(mark.center().x(), mark.y() + 1);
        assertThat(mark.width()).isGreaterThanOrEqualTo(28);
        assertThat(plan.boxes().values())
            .as("%s at %d", link, width)
            .noneMatch(mark.grown(-4)::overlaps);
        assertThat(LinkHits.at(frame, rim).map(LinkLine::pair)).contains(link);
      }
    }
  }

  @Test
  void theMarksOfAPartitionOfFiveAreClearOfEachOtherAndOfBadges() {
    var world = GraphWorld.mesh(5).split(2);
    var plan = plan(world, 1024);

    var marks = List.copyOf(frame(world, plan).marks().values());

    assertThat(marks).hasSize(6).allMatch(mark -> mark.overlapArea(plan.badges()) == 0);
    assertThat(Clearance.areApart(marks, 0)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 12, 50})
  void allMarksHaveOneSmallSize(int nodes) {
    var world = GraphWorld.mesh(nodes);
    List.of("n2", "n4", "n5").forEach(node -> world.severBoth("n1", node));
    List.of("n3", "n5").forEach(node -> world.severBoth("n2", node));
    var plan = plan(world.severBoth("n3", "n4"), 1366);

    var marks = frame(world, plan).marks().values();

    assertThat(marks).hasSize(6);
    // The corners of a round mark's bounds are empty.
    assertThat(marks)
        .allMatch(it -> it.grown(-0.15 * it.width()).overlapArea(plan.boxes().values()) == 0);
    assertThat(marks.stream().map(it -> Math.round(it.width())).distinct())
        .singleElement()
        .matches(size -> size >= 14 && size < plan.metrics().height() / 2);
  }

  @Test
  void aMarkAvoidsTheRequestLabelOfACardThatItsLinkPasses() {
    var world = GraphWorld.mesh(5).severBoth("n2", "n5");
    var plan = plan(world, 1366);

    assertThat(frame(world, plan).marks().values())
        .singleElement()
        .matches(mark -> mark.overlapArea(plan.requestLabels()) == 0);
  }

  @Test
  void aMarkLeavesItsLinkVisibleOnBothSides() {
    var world = GraphWorld.mesh(5).severBoth("n1", "n2");
    var plan =
        ClusterLayout.plan(
            1000, 400, world.snapshot(), Map.of(), TextSize.of(DetailLevel.LECTURE, false, 1));

    var frame = frame(world, plan);

    var mark = frame.marks().get(new Link("n1", "n2"));
    assertThat(plan.boxes().values()).noneMatch(mark.grown(mark.width() / 3)::overlaps);
  }

  @Test
  void aSingleCutHasAMarkInAGapThatTakesTheClick() {
    var world = GraphWorld.mesh(3).severBoth("n1", "n2");
    var frame = frame(world, plan(world, 1366));
    var line = frame.line(new Link("n1", "n2")).orElseThrow();
    var mark = frame.marks().get(line.pair());
    var surface = new PixelSurface(1366, 530, 1);

    new LinkPainter(Palette.of(false), 16).paint(surface, frame);

    var gap =
        IntStream.range(0, 1000)
            .mapToObj(step -> line.route().at(step / 1000.0))
            .filter(at -> Math.abs(at.distance(mark.center()) / mark.width() - 0.82) < 0.18)
            .toList();
    assertThat(gap)
        .isNotEmpty()
        .allMatch(at -> surface.pixels()[1366 * (int) at.y() + (int) at.x()] == 0)
        .allMatch(at -> LinkHits.at(frame, at).orElseThrow().equals(line));
  }

  private static CardPlan plan(GraphWorld world, int width) {
    return ClusterLayout.plan(
        width, 530, world.snapshot(), Map.of(), TextSize.of(DetailLevel.LECTURE, false, 1));
  }

  private static LinkFrame frame(GraphWorld world, CardPlan plan) {
    var now = world.snapshot();
    return DrawnLinks.of(now, plan, LinkFrames.Emphasis.NONE);
  }
}
