package hearsay.ui.tour;

import hearsay.base.text.Language;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import javafx.geometry.Dimension2D;
import javafx.scene.Parent;

/// The tour chapter that takes screenshots of a network partition at three screen sizes, in every
/// language and theme. It resizes the scene's root instead of the window, because a large window
/// may not fit on the real screen.
record AppearanceChapter(TourDriver driver, Appearance appearance, Parent root) {
  private static final List<Dimension2D> SCREENS =
      List.of(new Dimension2D(800, 600), new Dimension2D(1920, 1080), new Dimension2D(3840, 2160));

  /// The screen height in pixels above which text is scaled up.
  private static final double BASE_HEIGHT = 1080;

  void play() {
    driver.useShortDelay();
    driver.robot().click("partition");
    driver.robot().click("halves");
    driver.until("the network is partitioned", now -> now.groups().size() == 2);
    driver.robot().click("plus-n1");
    driver.untilFaded();
    driver.untilUncaptioned();
    for (var screen : SCREENS) {
      FxThread.run(() -> {
        root.resize(screen.getWidth(), screen.getHeight());
        appearance.scaleProperty().set(Math.max(1, screen.getHeight() / BASE_HEIGHT));
      });
      var size = "%.0fx%.0f".formatted(screen.getWidth(), screen.getHeight());
      for (var language : Language.ALL) {
        FxThread.run(() -> appearance.setLanguage(language.toLanguageTag()));
        for (var theme : List.of("light", "dark", "projector")) {
          show(size + "-" + language + "-" + theme, theme);
        }
      }
    }
  }

  private void show(String picture, String theme) {
    FxThread.run(() -> {
      appearance.darkProperty().set(theme.equals("dark"));
      appearance.projectorProperty().set(theme.equals("projector"));
    });
    driver.checkAndCapture(
        picture,
        "set the size, language and theme",
        now -> now.groups().size() == 2 && TourDriver.value(now, "n1") == 1);
  }
}
