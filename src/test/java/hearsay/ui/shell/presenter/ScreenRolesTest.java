package hearsay.ui.shell.presenter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  /// Each step lists the screens from the primary one, as `WIDTH@X`.
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          connected             | 1440@0, 1440@0 1280@1440                         | 1280@1440
          connected on the left | 1440@0, 1440@1280 1280@0                         | 1280@0
          mirrored first        | 1440@0, 1280@0, 1440@0 1280@1440                 | 1280@1440
          mirrored as two       | 1440@0, 1280@0 1280@0, 1440@0 1280@1440          | 1280@1440
          started mirrored      | 1280@0, 1440@0 1280@1440                         | 1280@1440
          mirrored, same size   | 1920@0, 1920@0 1920@0, 1920@0 1920@1920          | 1920@1920
          moved, then resized   | 1280@0, 1280@0 1280@1280, 1440@0 1280@1440       | 1280@1440
          resized, then moved   | 1280@0, 1440@0 1280@0, 1440@0 1280@1440          | 1280@1440
          mirrored in between   | 1440@0 1280@1440, swap, 1280@0, 1440@0 1280@1440 | 1280@1440
          both resized          | 1920@0 1280@1920, 1280@0 1024@1280               | 1024@1280
          disconnected          | 1440@0 1280@1440, 1440@0                         | 1440@0
          none for a moment     | 1440@0, none, 1440@0 1280@1440                   | 1280@1440
          third connected       | 1440@0 1920@1440, 1440@0 1280@3360 1920@1440     | 1280@3360
          second disconnected   | 800@0 900@800, 800@0 900@800 1280@1700, 800@0 1280@800 | 1280@800
          """)
  void audienceFollowsASequenceOfChanges(String name, String steps, String audience) {
    var roles = ScreenRoles.of(List.of());
    for (var step : steps.split(", ", -1)) {
      roles = step.equals("swap") ? roles.swapped() : roles.changedTo(screens(step));
    }

    assertThat(roles.audience()).as(name).contains(screens(audience).getFirst());
  }

  private static List<Rectangle2D> screens(String step) {
    return Stream.of(step.split(" ", -1))
        .filter(it -> !it.equals("none"))
        .map(it -> Stream.of(it.split("@", -1)).mapToInt(Integer::parseInt).toArray())
        .map(it -> new Rectangle2D(it[1], 0, it[0], 720))
        .toList();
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
