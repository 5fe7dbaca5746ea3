package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import java.util.Comparator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrowdSidesTest {
  private static final Box STAGE = Stages.WHOLE.get(1);

  @ParameterizedTest
  @ValueSource(ints = {21, 24, 30, 35, 40, 50})
  void theNodesOnTheLeftOfADragGetTheLeftIsland(int nodes) {
    for (int count : new int[] {nodes / 4, nodes / 2, 3 * nodes / 4}) {
      var world = GraphWorld.mesh(nodes);
      var usual = Splits.plan(world.snapshot(), STAGE);
      var names =
          world.names.stream().sorted(Comparator.comparing(it -> usual.box(it).x())).toList();
      var left = names.subList(0, count);
      var right = names.subList(count, nodes);

      var plan = Splits.plan(world.sever(left, right).sever(right, left).snapshot(), STAGE);

      assertThat(plan.islands().getFirst().cards()).containsExactlyInAnyOrderElementsOf(left);
    }
  }
}
