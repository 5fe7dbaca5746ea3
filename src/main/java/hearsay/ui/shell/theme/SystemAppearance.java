package hearsay.ui.shell.theme;

import hearsay.ui.model.settings.Appearance;
import javafx.application.ColorScheme;
import javafx.application.Platform;

/// Keeps [Appearance] in sync with the system's colour scheme, motion and accent colour settings.
public final class SystemAppearance {
  private SystemAppearance() {}

  /// Follows the system preferences until the process exits. JavaFX thread only.
  public static void follow(Appearance appearance) {
    var system = Platform.getPreferences();
    system
        .colorSchemeProperty()
        .subscribe(scheme -> appearance.followDark(scheme == ColorScheme.DARK));
    system.reducedMotionProperty().subscribe(appearance::followMotion);
    appearance.accentProperty().bind(system.accentColorProperty().map(AccentColor::toHex));
  }
}
