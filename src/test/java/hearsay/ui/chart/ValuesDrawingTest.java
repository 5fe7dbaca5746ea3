package hearsay.ui.chart;

import static hearsay.base.text.Wording.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.series.TimeSeries;
import hearsay.ui.draw.SvgSurface;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ValuesDrawingTest {
  @Test
  void whoHasLeftIsNotAmongAllThatSayAValue() {
    assertThat(drawn(Set.of())).contains(CHART.text("end.all", "3", "0"));
    assertThat(drawn(Set.of("n3"))).contains(CHART.text("end.all", "2", "0"));
  }

  private static String drawn(Set<String> gone) {
    var series = new TimeSeries();
    Story.of(Rule.PN, "n1", "n2", "n3").entries().forEach(series::accept);
    double end = series.endMillis();
    var moment =
        new ChartState(
            series.startMillis(),
            end,
            end,
            true,
            true,
            "",
            gone,
            ProcessNames.NONE,
            Double.NaN,
            Double.NaN,
            false,
            12);
    var svg = new SvgSurface(900, 200, "");
    new ValuesDrawing().draw(new ChartSurface(svg, 900, 200, 12), series, moment);
    return svg.document();
  }
}
