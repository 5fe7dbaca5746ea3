package hearsay.ui.shell.presenter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;

class ScreenRolesTest {
  private static final Rectangle2D LAPTOP = new Rectangle2D(0, 0, 1440, 900);
  private static final Rectangle2D PROJECTOR = new Rectangle2D(1440, 0, 1920, 1080);
  private static final Rectangle2D ON_LAPTOP = new Rectangle2D(100, 50, 520, 640);
  private static final Rectangle2D ON_PROJECTOR = new Rectangle2D(2000, 50, 520, 640);
  private static final ScreenRoles ONE = ScreenRoles.of(List.of(LAPTOP));
  private static final ScreenRoles TWO = ScreenRoles.of(List.of(LAPTOP, PROJECTOR));

  @Test
  void audienceGetsTheSecondScreenUntilTheyAreSwapped() {
    assertThat(TWO.audience()).contains(PROJECTOR);
    assertThat(TWO.swapped().audience()).contains(LAPTOP);
    assertThat(TWO.swapped().swapped()).isEqualTo(TWO);
    assertThat(ONE.swapped().audience()).contains(LAPTOP);
  }

  @Test
  void mirroredScreensAreOneAndNothingOnThemIsPrivate() {
    var mirrored = ScreenRoles.of(List.of(LAPTOP, new Rectangle2D(0, 0, 1024, 768)));

    assertThat(mirrored.hasTwo()).isFalse();
    assertThat(mirrored.isPrivate(ON_LAPTOP)).isFalse();
  }

  @Test
  void newScreenIsTheAudiencesEvenIfItBecomesPrimaryAndMovesTheOther() {
    var projector = new Rectangle2D(0, 0, 1920, 1080);
    var laptop = new Rectangle2D(1920, 0, 1440, 900);

    assertThat(ONE.changedTo(List.of(projector, laptop)).audience()).contains(projector);
    assertThat(ONE.changedTo(List.of(laptop, projector)).audience()).contains(projector);
  }

  @Test
  void swapOutlastsAChangeOfResolution() {
    var smaller = new Rectangle2D(1440, 0, 1024, 768);

    assertThat(TWO.swapped().changedTo(List.of(LAPTOP, smaller)).audience()).contains(LAPTOP);
  }

  @Test
  void rolesStayWhenTheProjectorBecomesThePrimaryScreen() {
    assertThat(TWO.changedTo(List.of(PROJECTOR, LAPTOP)).audience()).contains(PROJECTOR);
  }

  @Test
  void windowIsPrivateOnlyIfNoMoreThanItsBorderReachesTheAudience() {
    assertThat(TWO.isPrivate(new Rectangle2D(-8, -8, 1456, 916))).isTrue();
    assertThat(TWO.isPrivate(new Rectangle2D(1000, 50, 520, 640))).isFalse();
  }

  @Test
  void notesOpenWhereTheyWereUnlessThatIsTheAudiencesScreenOrNone() {
    assertThat(TWO.forPresenter(ON_LAPTOP)).isEqualTo(ON_LAPTOP);
    assertThat(ONE.forPresenter(ON_LAPTOP)).isEqualTo(ON_LAPTOP);
    assertThat(TWO.forPresenter(ON_PROJECTOR)).matches(LAPTOP::contains);
    assertThat(ONE.forPresenter(ON_PROJECTOR)).matches(LAPTOP::contains);
    assertThat(TWO.swapped().forPresenter(ON_LAPTOP)).matches(PROJECTOR::contains);
  }
}
