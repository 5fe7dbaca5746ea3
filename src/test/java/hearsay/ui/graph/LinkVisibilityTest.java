package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.model.LinkWeight;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkVisibilityTest {
  @ParameterizedTest
  @ValueSource(doubles = {7, 16, 24})
  void aLinkWithoutSocketsIsOpaqueAndTwoPixelsWideOnAProjector(double em) {
    var world = GraphWorld.mesh(2);
    var frame = DrawnLinks.of(world.snapshot(), world.plan(), LinkFrames.Emphasis.NONE);
    var surface = new PixelSurface(1280, 650, 1);

    new LinkPainter(Palette.of(false), em, true).paint(surface, frame);

    var column = IntStream.range(0, 650).map(y -> surface.pixels()[y * 1280 + 640]).toArray();
    assertThat(column).contains(Palette.of(false).link());
    assertThat(IntStream.of(column).map(pixel -> pixel >>> 24).sum() / 255.0).isBetween(1.95, 2.3);
  }

  @Test
  void theBroadcastTreeIsHighlightedOnlyOnRequest() throws IOException {
    var world =
        GraphWorld.mesh(3).openAll().tree("n1", "n3", "n1", false).tree("n3", "n1", "n1", false);
    var now = world.snapshot();
    var moment = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
    try (var lab = new PulsedLab()) {
      var model = lab.model();
      var tree =
          new BroadcastTreeDisplay(
              model.timeline(), model.operations(), model.selection(), model.presentation());
      model.operations().hoveredNodeProperty().set("n1");
      assertThat(DrawnLinks.of(now, world.plan(), tree.update(moment)).lines())
          .extracting(LinkLine::weight)
          .containsOnly(LinkWeight.EAGER);

      model.selection().treeShownProperty().set(true);

      assertThat(DrawnLinks.of(now, world.plan(), tree.update(moment)).lines())
          .extracting(LinkLine::weight)
          .containsExactly(LinkWeight.NEXT, LinkWeight.LAZY, LinkWeight.TREE);
    }
  }
}
