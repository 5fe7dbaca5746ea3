package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.PixelSurface;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinkStrokesTest {
  private static final int WIDTH = 400;
  private static final int MIDDLE = 20;
  private static final int INK = 0xFF000000;

  @Test
  void theMoreIsLostTheMoreOfALinkIsMissing() {
    assertThat(along(LinkDegradation.NONE).count()).isEqualTo(WIDTH);
    assertThat(along(loss(0.2)).count()).isBetween(300L, WIDTH - 1L);
    assertThat(along(loss(0.6)).count()).isLessThan(WIDTH / 2);
  }

  @Test
  void delayShowsInLongDashes() {
    assertThat(pieces(new LinkDegradation(0, 0, "+300 ms"))).isBetween(2L, pieces(loss(0.2)) / 2);
  }

  @Test
  void aShortLinkShowsItsDelayToo() {
    assertThat(along(new LinkDegradation(0, 0, "+300 ms"), 40).count()).isBetween(20L, 36L);
  }

  @Test
  void whatComesTwiceHasTwoLines() {
    assertThat(along(new LinkDegradation(0, 0.1, "")).count()).as("between them").isZero();
  }

  private static LinkDegradation loss(double probability) {
    return new LinkDegradation(probability, 0, "");
  }

  /// How many pieces the middle of the link is in.
  private static long pieces(LinkDegradation wear) {
    var inked = along(wear).boxed().toList();
    return inked.stream().filter(x -> !inked.contains(x - 1)).count();
  }

  /// The inked pixels in the middle of the link.
  private static IntStream along(LinkDegradation wear) {
    return along(wear, WIDTH);
  }

  private static IntStream along(LinkDegradation wear, int length) {
    var surface = new PixelSurface(WIDTH, 2 * MIDDLE, 1);
    var way = new Route(new Segment(new Point(0, MIDDLE + 0.5), new Point(length, MIDDLE + 0.5)));
    new LinkStrokes(surface, wear, 3).draw(way, 1, INK);
    return IntStream.range(0, WIDTH).filter(x -> surface.pixels()[MIDDLE * WIDTH + x] != 0);
  }
}
