package hearsay.ui.chart;

import static hearsay.base.text.Wording.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.verify.simulation.scale.MassFailure;
import hearsay.verify.simulation.scale.Reach;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureDrawingTest {
  private static MassFailure failure(int percent, int pushed, int repaired) {
    return new MassFailure(percent, reach(pushed), reach(repaired), reach(repaired));
  }

  private static Reach reach(int heard) {
    return new Reach(1_000, heard, 17, heard - 1, 0, 2_500_000_000L);
  }

  @Test
  void repairIsPromisedOnlyUpToTheFirstFailureThatItDidNotMend() {
    var drawing =
        new FailureDrawing(
            List.of(
                failure(10, 509, 1_000),
                failure(20, 300, 1_000),
                failure(30, 9, 999),
                failure(40, 9, 1_000)));

    assertThat(drawing.conclusion())
        .contains(CHART.text("kill.broken", 10, 50), CHART.text("kill.mended", 20));
    assertThat(new FailureDrawing(List.of(failure(10, 509, 999))).conclusion())
        .isEqualTo(CHART.text("kill.broken", 10, 50));
  }

  @Test
  void whereSomeNeverHeardNoTimeIsShownOrExported() {
    var drawing = new FailureDrawing(List.of(failure(10, 500, 1_000), failure(20, 300, 999)));
    var svg = new SvgSurface(1_000, 500, "");

    drawing.draw(new ChartSurface(svg, 1_000, 500, 14), Palette.of(false));

    assertThat(svg.document()).containsOnlyOnce(">2.5<").containsOnlyOnce(">–<");
    assertThat(drawing.csv().lines().skip(1))
        .containsExactly(
            "10,1000,0.5000,1.0000,2.5000,1.0000,0.0000,17",
            "20,1000,0.3000,0.9990,,0.9990,0.0000,17");
  }
}
