package hearsay.ui.chart;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.series.TimeSeries;
import hearsay.ui.draw.SvgSurface;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CartChartTest {
  @Test
  void cartsOfEqualSizeAreShownAsDifferentStatesWithoutValues() {
    var story = new CartJournal(Rule.OR_SET, "n1", "n2").play("n1+milk n2+eggs");
    var series = new TimeSeries();
    story.entries().forEach(series::accept);
    double end = (double) series.endMillis();
    var state =
        new ChartState(
            series.startMillis(),
            end,
            end,
            true,
            false,
            "n1",
            Set.of(),
            ProcessNames.NONE,
            Double.NaN,
            Double.NaN,
            false,
            12);
    var svg = new SvgSurface(900, 200, "");
    var cart = Texts.of(ValuesDrawing.class, "cart");

    new ValuesDrawing().draw(new ChartSurface(svg, 900, 200, 12), series, state);

    assertThat(svg.document())
        .contains(cart.get("states"), ValuesDrawing.states(2))
        .doesNotContain(Texts.of(ValuesDrawing.class).get("values"), ">0<", "n1");
    assertThat(new ValuesDrawing().accessibleText(series, state, story.snapshot()))
        .isEqualTo(cart.get("spoken", 2, ValuesDrawing.states(2)));
  }
}
