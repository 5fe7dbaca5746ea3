package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinkPainterTest {
  private static final int SIZE = 800;

  @Test
  void theMarkOfACutKeepsOffTheWholeLinkThatCrossesIt() {
    var world = GraphWorld.mesh(4);
    world.sever(List.of("n2"), List.of("n4"));
    world.sever(List.of("n4"), List.of("n2"));
    var plan =
        CardLayout.plan(
            SIZE,
            SIZE,
            world.names,
            "mesh",
            Map.of(),
            TextSize.of(DetailLevel.LECTURE, false, 1),
            CardForm.COUNTER);
    var frame = DrawnLinks.of(world.snapshot(), plan, LinkFrames.Emphasis.NONE);
    var palette = Palette.of(false);
    var surface = new PixelSurface(SIZE, SIZE, 1);

    new LinkPainter(palette, 16).paint(surface, frame);

    var marked =
        IntStream.range(0, SIZE * SIZE).filter(at -> surface.pixels()[at] == palette.cut());
    assertThat(marked.map(at -> at % SIZE)).isNotEmpty().allMatch(x -> Math.abs(x - SIZE / 2) > 8);
  }
}
