package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessagePainterTest {
  private static final Palette PALETTE = Palette.of(false);
  private static final int WIDTH = 200;
  private static final int HEIGHT = 60;

  private final MessagePainter painter = new MessagePainter(PALETTE, 14);
  private final PixelSurface surface = new PixelSurface(WIDTH, HEIGHT, 1);

  @ParameterizedTest
  @CsvSource({"20, 180, 1", "180, 20, 1", "20, 180, 200", "180, 20, 200"})
  void aMessageThatLandsPointsAtItsReceiver(int from, int to, int count) {
    painter.paint(surface, flights(from, to, count), true, 50);

    int ahead = 5 * Integer.signum(to - from);
    assertThat(breadth(100 + ahead)).isPositive().isLessThan(breadth(100 - ahead) - 4);
  }

  @Test
  void aLineStartsWithAKnobAndIsBoldOnlyAsFarAsItsMessageHasCome() {
    painter.paintActiveLinks(surface, flights(20, 180, 1), 50);

    assertThat(breadth(20)).isGreaterThan(2 * breadth(60));
    assertThat(breadth(60)).isGreaterThan(2 * breadth(170));
    assertThat(breadth(170)).isPositive();
  }

  /// How much of a column of pixels is covered.
  private double breadth(int x) {
    return IntStream.range(0, HEIGHT).map(y -> surface.pixels()[y * WIDTH + x] >>> 24).sum()
        / 255.0;
  }

  private static FlightTable flights(int from, int to, int count) {
    var route = new Route(new Segment(new Point(from, 30), new Point(to, 30)));
    var dot =
        new FlightTable.Dot(
            new Link("n1", "n2"), 1, true, 0, false, route, 0, 100, new FrameKey(0, 0, 0), 0, null);
    return new FlightTable(Collections.nCopies(count, dot));
  }
}
