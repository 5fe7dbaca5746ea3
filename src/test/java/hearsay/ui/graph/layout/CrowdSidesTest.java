package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.Island;
import java.util.Comparator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrowdSidesTest {
  private static final Box STAGE = Stages.WHOLE.get(1);

  /// A drag lists the sides of its split as they stand, and a story in any order.
  @ParameterizedTest
  @CsvSource({"21, 5, 1", "21, 10, -1", "30, 22, 1", "30, 22, -1", "50, 25, 1", "50, 12, -1"})
  void theFirstSideOfASplitIsSideAOnTheLeft(int nodes, int count, int direction) {
    var world = GraphWorld.mesh(nodes);
    var usual = Splits.plan(world.snapshot(), STAGE);
    var names =
        world.names.stream()
            .sorted(Comparator.comparing(it -> direction * usual.box(it).x()))
            .toList();
    var first = names.subList(0, count);

    var plan = Splits.plan(world.split(first, names.subList(count, nodes)).snapshot(), STAGE);

    assertThat(plan.islands()).map(Island::side).containsExactly(0, 1);
    assertThat(plan.islands().getFirst().cards()).containsExactlyInAnyOrderElementsOf(first);
  }
}
