package hearsay.ui.graph.geometry;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.PixelSurface;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RouteTest {
  private static final Point START = new Point(0, 10);
  private static final Point BEND = new Point(100, 10);
  private static final Point END = new Point(100, 110);
  private static final Route ROUTE = Route.through(List.of(START, BEND, END));

  @Test
  void positionsAreMeasuredAlongTheBends() {
    assertThat(ROUTE.at(0.75)).isEqualTo(new Point(100, 60));
    assertThat(ROUTE.nearestFraction(new Point(120, 60))).isEqualTo(0.75);
    assertThat(ROUTE.part(0.25, 0.75).points())
        .containsExactly(new Point(50, 10), BEND, new Point(100, 60));
  }

  @Test
  void whatIsCarriedFollowsTheBends() {
    assertThat(ROUTE.carry(START, END, 0.5)).isEqualTo(BEND);
  }

  @Test
  void dashesKeepTheirRhythmAroundABend() {
    var surface = new PixelSurface(120, 120, 1);

    ROUTE.dashes(surface, 2, 30, 10, 0xFF000000);

    assertThat(IntStream.of(15, 25, 35, 65, 75).mapToObj(y -> surface.pixels()[120 * y + 100] != 0))
        .containsExactly(true, false, true, false, true);
  }
}
