package hearsay.ui.draw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WedgeTest {
  @ParameterizedTest
  @CsvSource({"0,0.25", "0.1,0.2", "0.5,1", "0.2,0.95", "0,1"})
  void paintedWedgeCoversItsShareOfTheDisc(double from, double to) {
    var surface = new PixelSurface(50, 50, 1);

    surface.wedge(25, 25, 20, from, to, -1);

    var area = Arrays.stream(surface.pixels()).map(argb -> argb >>> 24).sum() / 255.0;
    assertThat(area).isCloseTo((to - from) * Math.PI * 400, within(4.0));
    // The first eighth of a turn points up and to the right.
    assertThat(surface.pixels()[15 * 50 + 34] != 0).isEqualTo(from < 0.125);
  }

  @Test
  void exportedWedgeRunsClockwiseFromTheTop() {
    var surface = new SvgSurface(50, 50, "");

    surface.wedge(25, 25, 20, 0, 0.5, -1);

    assertThat(surface.document()).contains("M25 25L25 5A20 20 0 0 1 45 25A20 20 0 0 1 25 45Z");
  }
}
