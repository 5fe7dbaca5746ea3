package hearsay.ui.graph.group;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.graph.geometry.Point;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class HullPaneTest {
  private static final List<Hull> SIDES =
      List.of(new Hull(0, List.of(), "Side A", new Point(0, 0), false));

  @Test
  void sidesThatMetMeltAwayButNotOverAnotherCluster() {
    var pane = onFx(HullPane::new);

    assertThat(onFx(() -> wordsAfter(pane, false))).isEqualTo(1);
    assertThat(onFx(() -> wordsAfter(pane, true))).isZero();
  }

  private static int wordsAfter(HullPane pane, boolean isJump) {
    pane.show(SIDES, false);
    pane.show(List.of(), isJump);
    return pane.labels().getChildren().size();
  }
}
