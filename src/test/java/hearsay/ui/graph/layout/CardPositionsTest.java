package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardPositionsTest {
  private final Appearance appearance = new Appearance(LabSettings.DEFAULT);
  private final Camera camera = new Camera(appearance);
  private final CardPositions positions = new CardPositions(Map.of(), appearance, camera);

  @ParameterizedTest
  @CsvSource({
    "MESH, 5",
    "MESH, 12",
    "MESH, 30",
    "RING, 12",
    "RING, 30",
    "LINE, 12",
    "STAR, 12",
    "GRID, 12",
    "RANDOM, 12",
    "RANDOM, 40"
  })
  void cuttingAndHealingOneLinkAtATimeMovesNoCard(Topology topology, int count) {
    var world = GraphWorld.of(topology, count);
    var before = shown(world);

    for (var link : betweenHalves(world)) {
      assertThat(shown(world.severBoth(link.from(), link.to()))).isEqualTo(before);
    }
    assertThat(world.snapshot().sides()).hasSizeGreaterThan(1);
    for (var link : betweenHalves(world)) {
      assertThat(shown(heal(world, link))).isEqualTo(before);
    }
  }

  @Test
  void theSidesOfALargeClusterMoveOnlyWhenSeveralLinksChangeAtOnce() {
    var world = GraphWorld.mesh(30);
    var together = shown(world);
    var apart = shown(world.split(15));

    assertThat(apart).isNotEqualTo(together);
    assertThat(shown(heal(world, new Link("n1", "n30")))).isEqualTo(apart);
    assertThat(shown(world.click("n1"))).isEqualTo(apart);

    assertThat(shown(GraphWorld.mesh(30))).isEqualTo(together);
  }

  private static GraphWorld heal(GraphWorld world, Link link) {
    return world.heal(link.from(), link.to()).heal(link.to(), link.from());
  }

  private static List<Link> betweenHalves(GraphWorld world) {
    var half = world.names.subList(0, world.names.size() / 2);
    return world.snapshot().links().keySet().stream()
        .filter(link -> half.contains(link.from()) && !half.contains(link.to()))
        .toList();
  }

  private CardPlan shown(GraphWorld world) {
    var now = world.snapshot();
    camera.fit(new Box(0, 0, 1366, 530), world.names.size());
    return positions.at(
        new ShownMoment(now, now, List.of(), true, true, 0, 0), TextSize.of(appearance));
  }
}
