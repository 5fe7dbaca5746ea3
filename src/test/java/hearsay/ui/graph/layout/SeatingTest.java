package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeatingTest {
  private static final TextSize TEXT = TextSize.of(DetailLevel.LECTURE, false, 1);

  @ParameterizedTest
  @ValueSource(ints = {30, 60, 150, 1000})
  @Tag("long")
  void linkedNodesLieNearEachOther(int count) {
    var world = GraphWorld.of(Topology.RANDOM, count);
    var links = world.snapshot().links().keySet();
    var asCounted =
        CardLayout.plan(1280, 560, world.names, "random", Map.of(), TEXT, CardForm.COUNTER);

    var plan = plan(world, Map.of());

    assertThat(length(plan, links)).isLessThan(0.85 * length(asCounted, links));
    assertThat(plan.metrics()).isEqualTo(asCounted.metrics());
    assertThat(plan(world, Map.of())).as("the same once more").isEqualTo(plan);
  }

  private static double length(CardPlan plan, Iterable<Link> links) {
    var length = 0.0;
    for (var link : links) {
      length += plan.box(link.from()).center().distance(plan.box(link.to()).center());
    }
    return length;
  }

  @Test
  void aNodeStandsWhereSomebodyPutItAndTheOthersStay() {
    var world = GraphWorld.of(Topology.RANDOM, 60);
    var before = plan(world, Map.of());

    var after = plan(world, Map.of("n9", new double[] {0.02, 0.02}));

    assertThat(after.box("n9").contains(new Point(26, 14))).isTrue();
    var moved =
        world.names.stream()
            .filter(node -> after.box(node).center().distance(before.box(node).center()) > 60);
    assertThat(moved).containsOnly("n9");
  }

  /// Two crowds, each a ring with chords, and one link between them.
  @Test
  void communitiesLieApart() {
    var size = 40;
    var neighbours = new int[2 * size][];
    for (var i = 0; i < 2 * size; i++) {
      var first = i / size * size;
      var at = i - first;
      var own =
          new int[] {
            first + (at + 1) % size,
            first + (at + size - 1) % size,
            first + (at + 11) % size,
            first + (at + size - 11) % size
          };
      neighbours[i] = at == 0 ? new int[] {own[0], own[1], own[2], own[3], i == 0 ? size : 0} : own;
    }

    var points = StressLayout.points(neighbours);

    var one = points.subList(0, size);
    var other = points.subList(size, 2 * size);
    assertThat(other).allMatch(at -> at.distance(middle(other)) < at.distance(middle(one)));
    assertThat(one).allMatch(at -> at.distance(middle(one)) < at.distance(middle(other)));
  }

  private static Point middle(List<Point> points) {
    return new Point(
        points.stream().mapToDouble(Point::x).average().orElseThrow(),
        points.stream().mapToDouble(Point::y).average().orElseThrow());
  }

  private static CardPlan plan(GraphWorld world, Map<String, double[]> positions) {
    return ClusterLayout.plan(1280, 560, world.snapshot(), positions, TEXT);
  }
}
