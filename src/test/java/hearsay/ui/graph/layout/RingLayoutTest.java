package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.geometry.Box;
import org.junit.jupiter.api.Test;

class RingLayoutTest {
  @Test
  void aRingDoesNotDependOnEarlierLayouts() {
    var cell = new Box(0, 0, 180, 90);
    for (var count = 3; count <= 12; count++) {
      var first = RingLayout.centers(count, 1366, 530, cell);
      assertThat(RingLayout.centers(count, 600, 900, cell)).isNotEqualTo(first);
      assertThat(RingLayout.centers(count, 1366, 530, cell)).isEqualTo(first);
    }
  }
}
