package hearsay.ui.shell.theme;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.shell.LabOnScreen;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.css.PseudoClass;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The window as the user's system wants it.
@Tag("long")
class SystemLooksOnScreenTest {
  @RegisterExtension final LabOnScreen lab = new LabOnScreen();

  @Test
  void theRingOfTheKeyboardHasTheHueOfTheAccentAndStandsOutWhateverThatIs() {
    for (var isDark : List.of(false, true)) {
      for (var accent : List.of("#e95420", "#ffff00", "#200040", "#ffffff", "#000000")) {
        var ringAndButton = lab.onFx(() -> focusedColors(accent, isDark));

        var ring = ringAndButton.getFirst();
        assertThat(Math.abs(ring.getHue() - Color.web(accent).getHue())).as(accent).isLessThan(3);
        assertThat(AccentColor.contrast(ring, ringAndButton.getLast()))
            .as(accent)
            .isGreaterThan(AccentColor.MIN_CONTRAST);
      }
    }
  }

  @Test
  void withReducedMotionCardsFadeInWhereTheyWouldHaveTravelledTo() {
    var opacities = new CopyOnWriteArrayList<Number>();
    var places = new CopyOnWriteArrayList<Number>();
    lab.center("n2");
    lab.run(() -> {
      lab.viewModel().appearance().followMotion(true);
      lab.node("#node-n2").getParent().opacityProperty().subscribe((_, now) -> opacities.add(now));
      lab.node("#node-n2").layoutXProperty().subscribe((_, now) -> places.add(now));
    });

    lab.run(() -> lab.viewModel().nodes().remove("n5"));

    lab.until(() -> opacities.size() > 1 && opacities.getLast().doubleValue() == 1);
    assertThat(places).hasSizeBetween(1, 4);
  }

  private List<Color> focusedColors(String accent, boolean isDark) {
    lab.viewModel().appearance().followDark(isDark);
    lab.viewModel().appearance().accentProperty().set(accent);
    var button = (Region) lab.node("#partition");
    button.pseudoClassStateChanged(PseudoClass.getPseudoClass("focus-visible"), true);
    button.getScene().getRoot().applyCss();
    return button.getBackground().getFills().stream().map(fill -> (Color) fill.getFill()).toList();
  }
}
