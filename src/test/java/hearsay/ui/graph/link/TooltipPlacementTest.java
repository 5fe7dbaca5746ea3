package hearsay.ui.graph.link;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.geometry.Box;
import java.util.List;
import org.junit.jupiter.api.Test;

class TooltipPlacementTest {
  @Test
  void aTooltipMovesOffACard() {
    var area = new Box(0, 0, 800, 600);
    var mouse = new Box(400, 300, 20, 20);
    var card = new Box(380, 310, 200, 140);

    assertThat(TooltipPlacement.beside(mouse, 250, 30, area, List.of()).overlaps(card)).isTrue();
    assertThat(TooltipPlacement.beside(mouse, 250, 30, area, List.of(card)).overlaps(card))
        .isFalse();
  }
}
