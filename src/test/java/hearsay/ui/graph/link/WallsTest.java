package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.layout.NodePlacement;
import hearsay.ui.model.settings.DetailLevel;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class WallsTest {
  static IntStream seeds() {
    return IntStream.range(0, 40);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noWallStandsBetweenNodesThatHearEachOther(int seed) {
    var random = new Random(seed);
    var world = GraphWorld.mesh(random.nextInt(10, 50));
    var sideOf = new HashMap<String, Integer>();
    var share = random.nextDouble(0.3, 0.7);
    world.names.forEach(node -> sideOf.put(node, random.nextDouble() < share ? 0 : 1));
    sideOf.put("n3", seed % 3); // now and then alone
    if (seed % 2 == 1) {
      world
          .names
          .subList(0, world.names.size() / 2)
          .forEach(node -> sideOf.merge(node, 3, Integer::sum));
    }
    for (var one : world.names) {
      world.names.stream()
          .filter(other -> !sideOf.get(one).equals(sideOf.get(other)))
          .forEach(other -> world.sever(one, other));
    }
    var now = world.snapshot();
    var text = TextSize.of(DetailLevel.EXPLORE, false, 1);
    var plan = ClusterLayout.plan(1280, 560, now, Map.of(), text);

    var frame = DrawnLinks.of(now, plan, now.sides(), LinkFrames.Emphasis.NONE);

    if (NodePlacement.isFree(now)) {
      assertThat(frame.walls()).as("the sides of a crowd stand apart").isNotEmpty();
    }
    for (var wall : frame.walls()) {
      assertThat(now.links().values())
          .filteredOn(link -> link.isPassable())
          .map(link -> link.link())
          .map(link -> new Segment(plan.box(link.from()).center(), plan.box(link.to()).center()))
          .noneMatch(wall.segment()::crosses);
    }
  }
}
