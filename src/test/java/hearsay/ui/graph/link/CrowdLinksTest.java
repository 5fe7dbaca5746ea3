package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.model.BroadcastPaths;
import hearsay.ui.graph.model.LinkWeight;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CrowdLinksTest {
  private static final Palette PALETTE = Palette.of(false);

  @Test
  void idleLinksRecedeAsAMeshGrowsBeyondSixNodes() {
    var opacities = IntStream.of(2, 5, 6, 7, 12, 17).mapToObj(n -> mesh(n).idleOpacity()).toList();

    assertThat(opacities.subList(0, 3)).containsOnly(1.0);
    assertThat(opacities.subList(2, 6).reversed()).isSorted().doesNotHaveDuplicates();
    assertThat(mesh(6).isCrowded()).isFalse();
    assertThat(mesh(7).isCrowded()).isTrue();
  }

  @Test
  void theLinksOfOneNodeKeepTheirColourWhereOthersRecede() {
    var world = GraphWorld.mesh(12);

    assertThat(pixels(world, "")).doesNotContain(PALETTE.link());
    assertThat(pixels(world, "n1")).contains(PALETTE.link());
  }

  @Test
  void aLargeGridKeepsItsLinksButALargeMeshDoesNot() {
    var grid = frame(GraphWorld.of(Topology.GRID, 100), "", List.of());

    assertThat(grid.lines()).hasSize(180).allMatch(it -> it.weight() == LinkWeight.FAINT);
    assertThat(grid.hidesIdle()).isFalse();
    assertThat(frame(GraphWorld.mesh(20).openAll(), "", List.of()).lines()).isEmpty();
  }

  @Test
  void aLinkOnThePathOfTheNewsCanBeClicked() {
    var world = GraphWorld.mesh(20);
    var link = new Link("n9", "n2");
    var frame = frame(world, "", List.of(link));

    assertThat(LinkHits.at(frame, world.plan().route(link).at(0.5)).map(LinkLine::pair))
        .contains(link.undirected());
  }

  @Test
  void theLinksThatWereDrawnAsCutAreDrawnAsOpenWhileHealedSidesStandApart() {
    var split = GraphWorld.mesh(30).split(15).snapshot();
    var plan = Splits.plan(split, Stages.WHOLE.get(1));
    var cut = DrawnLinks.of(split, plan, LinkFrames.Emphasis.NONE).lines();

    var healed = DrawnLinks.of(GraphWorld.mesh(30).snapshot(), plan, LinkFrames.Emphasis.NONE);

    assertThat(cut).isNotEmpty().allMatch(LinkLine::isSevered);
    assertThat(healed.lines())
        .allMatch(it -> it.weight() == LinkWeight.FAINT)
        .map(LinkLine::pair)
        .isEqualTo(cut.stream().map(LinkLine::pair).toList());
  }

  private static LinkFrame mesh(int nodes) {
    return frame(GraphWorld.mesh(nodes), "", List.of());
  }

  private static LinkFrame frame(GraphWorld world, String selected, List<Link> path) {
    var emphasis = new LinkFrames.Emphasis(selected, BroadcastPaths.NONE, false, false, path);
    return DrawnLinks.of(world.snapshot(), world.plan(), emphasis);
  }

  private static int[] pixels(GraphWorld world, String selected) {
    var surface = new PixelSurface(1280, 650, 1);
    new LinkPainter(PALETTE, 24).paint(surface, frame(world, selected, List.of()));
    return IntStream.of(surface.pixels()).distinct().toArray();
  }
}
