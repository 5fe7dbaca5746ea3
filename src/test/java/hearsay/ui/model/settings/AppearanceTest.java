package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AppearanceTest {
  private final Appearance looks = new Appearance(LabSettings.DEFAULT);

  @Test
  void theLabIsAsDarkAndAsCalmAsTheSystemUntilSomebodyChooses() {
    looks.followDark(true);
    looks.followMotion(true);
    assertThat(looks.darkProperty().get()).isTrue();
    assertThat(looks.reducedMotionProperty().get()).isTrue();
    assertThat(looks.looks()).isEqualTo(LabSettings.DEFAULT.looks());

    looks.darkProperty().set(false);
    looks.followDark(false);
    looks.followDark(true);
    looks.followMotion(false);

    assertThat(looks.darkProperty().get()).isFalse();
    assertThat(looks.reducedMotionProperty().get()).isFalse();

    looks.chosenDarkProperty().set(null);
    assertThat(looks.darkProperty().get()).isTrue();
  }
}
