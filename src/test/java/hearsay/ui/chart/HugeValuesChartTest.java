package hearsay.ui.chart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HugeValuesChartTest {
  @ParameterizedTest
  @ValueSource(doubles = {1e16, 1.8e19, -1e50, 9.9e99})
  void axisOfEqualHugeValuesHasAFewDistinctTicks(double value) {
    var axis = ValueAxis.of(new Area(0, 0, 400, 200), value, value, 20, true);

    assertThat(axis.y(value)).isBetween(0.0, 200.0);
    assertThat(axis.ticks())
        .hasSizeBetween(1, 12)
        .extracting(ValueAxis.Tick::y)
        .doesNotHaveDuplicates();
  }
}
