package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.CartWorld;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CartLayoutTest {
  @Test
  void threeCartsOnAProjectorLeaveRoomForAMessage() {
    var snapshot = new CartWorld(Rule.OR_SET, 3).snapshot();
    var plan =
        ClusterLayout.plan(
            1366, 470, snapshot, Map.of(), TextSize.of(DetailLevel.LECTURE, true, 1));

    assertThat(plan.metrics().em()).isGreaterThan(18);
    assertThat(Clearance.shortestLink(List.copyOf(plan.boxes().values())))
        .isGreaterThan(6 * plan.metrics().em());
  }

  /// The areas are those of a 1366×768 window, whole and in the comparison view.
  @ParameterizedTest
  @CsvSource({
    "1366, 520, false, 6, 14",
    "1366, 470, true, 6, 14",
    "683, 480, false, 3, 11",
    "683, 430, true, 3, 0"
  })
  void cartsKeepTheirItemsAndButtons(
      double width, double height, boolean isProjector, int maxFull, double minEm) {
    var text = TextSize.of(DetailLevel.LECTURE, isProjector, 1);
    for (var nodes = 3; nodes <= (minEm > 0 ? 12 : 8); nodes++) {
      var snapshot = new CartWorld(Rule.OR_SET, nodes).snapshot();

      var metrics = ClusterLayout.plan(width, height, snapshot, Map.of(), text).metrics();

      assertThat(metrics.size())
          .as("%d nodes: %s", nodes, metrics)
          .isLessThanOrEqualTo(nodes <= maxFull ? CardSize.FULL : CardSize.SMALL);
      assertThat(metrics.em()).as("%d nodes", nodes).isGreaterThanOrEqualTo(minEm);
      assertThat(metrics.width() / metrics.em()).as("room for three items").isGreaterThan(12.5);
    }
  }
}
