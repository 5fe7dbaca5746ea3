package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hearsay.journal.event.Link;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.LinkWeight;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkAppearanceTest {
  private static final int SIZE = 200;

  /// The line slopes gently, so that it meets the pixel grid at every offset.
  @ParameterizedTest
  @CsvSource({
    "false, false, 16", "true, false, 16",
    "false, true, 7", "true, true, 7",
    "false, true, 24", "true, true, 24"
  })
  void linksAreThinAndHaveAContrastOfThreeToOne(boolean isDark, boolean isProjector, double em) {
    var palette = Palette.of(isDark);
    var line =
        new LinkLine(
            new Link("n1", "n2"),
            new Route(new Segment(new Point(0, 100), new Point(SIZE, 107))),
            LinkState.OPEN,
            LinkState.OPEN,
            LinkWeight.EAGER,
            LinkDegradation.NONE,
            false);
    var surface = new PixelSurface(SIZE, SIZE, 1);
    new LinkPainter(palette, em, isProjector)
        .paint(surface, new LinkFrame(List.of(line), Set.of(), Set.of(), Map.of()));
    var sideFill = mix(palette.muted(), palette.background(), isDark ? 0.11 : 0.09);

    for (var x = 10; x < SIZE - 10; x++) {
      var coverage =
          IntStream.iterate(x, at -> at < SIZE * SIZE, at -> at + SIZE)
              .mapToDouble(at -> (surface.pixels()[at] >>> 24) / 255.0)
              .summaryStatistics();
      assertThat(coverage.getSum()).as("width at x = %d", x).isLessThan(2.4);
      for (var ground : List.of(palette.background(), sideFill)) {
        assertThat(contrast(mix(palette.link(), ground, coverage.getMax()), ground))
            .as("contrast at x = %d", x)
            .isGreaterThan(3);
      }
    }
  }

  @Test
  void linksEndOnTheRoundedRimOfASquareCardFromEveryDirection() {
    var center = new Point(0, 0);
    for (var degrees = 0; degrees < 360; degrees += 5) {
      var angle = Math.toRadians(degrees);
      var other = new Point(300 * Math.cos(angle), 300 * Math.sin(angle));

      var link = Segment.between(Box.around(center, 60, 60), Box.around(other, 60, 60));

      var end = link.start();
      var inside = new Point(Math.clamp(end.x(), -15, 15), Math.clamp(end.y(), -15, 15));
      assertThat(end.distance(inside)).isCloseTo(15, within(1e-6));
      assertThat(link.end().distance(other)).isCloseTo(end.distance(center), within(1e-6));
    }
  }

  private static int mix(int top, int ground, double opacity) {
    return IntStream.of(16, 8, 0)
        .map(shift ->
            (int)
                    Math.round(
                        opacity * ((top >> shift) & 255)
                            + (1 - opacity) * ((ground >> shift) & 255))
                << shift)
        .sum();
  }

  private static double contrast(int one, int other) {
    var ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
    return Math.max(ratio, 1 / ratio);
  }

  private static double luminance(int rgb) {
    return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
  }

  private static double linear(int channel) {
    var value = (channel & 255) / 255.0;
    return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
  }
}
