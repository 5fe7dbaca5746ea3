package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PaneRoomTest {
  @Test
  void aLargeWindowGivesThePanesTheirPreferredSizes() {
    assertThat(PaneSizes.right(1280, 0, 344, 1)).isEqualTo(344);
    assertThat(PaneSizes.bottom(746, 224, 1)).isEqualTo(224);
  }

  @Test
  void thePanesShrinkBeforeTheStageDoes() {
    assertThat(PaneSizes.right(800, 0, 344, 1)).isEqualTo(320);
    assertThat(PaneSizes.bottom(620, 224, 1)).isEqualTo(200);
  }

  @Test
  void aNarrowWindowHasNoRoomForTheRightPane() {
    assertThat(PaneSizes.isCramped(700, 1)).isTrue();
    assertThat(PaneSizes.isCramped(800, 1)).isFalse();
  }

  @Test
  void aPaneThatWasAskedForIsUsableAndLeavesRoomForTheStage() {
    assertThat(PaneSizes.right(700, 0, 344, 1)).isEqualTo(PaneSizes.MIN_RIGHT_WIDTH);
    assertThat(PaneSizes.bottom(546, 224, 1)).isEqualTo(PaneSizes.MIN_BOTTOM_HEIGHT);
    assertThat(PaneSizes.right(800, 0, 344, 3)).isEqualTo(480);
    assertThat(PaneSizes.bottom(546, 224, 3)).isEqualTo(273);
  }
}
