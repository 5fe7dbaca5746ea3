package hearsay.ui.shell.theme;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.BundledFonts;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Parent;
import javafx.scene.Scene;

/// Keeps a scene's style sheets, colours and font size in sync with the [Appearance] settings.
public record LabTheme(Appearance appearance, Parent root) {
  private static final List<String> SHEETS =
      List.of(
          "hearsay.css",
          "cards.css",
          "graph.css",
          "window.css",
          "status.css",
          "help.css",
          "panes.css",
          "spacetime.css",
          "inspector.css",
          "faults.css");

  /// Sets the base theme of all windows. Call this method before creating any control, or JavaFX
  /// will also load its default theme.
  public static void installBaseTheme(Appearance appearance) {
    appearance
        .darkProperty()
        .subscribe(isDark ->
            Application.setUserAgentStylesheet(
                isDark
                    ? new PrimerDark().getUserAgentStylesheet()
                    : new PrimerLight().getUserAgentStylesheet()));
  }

  public static void apply(Scene scene, Appearance appearance) {
    BundledFonts.install();
    var theme = new LabTheme(appearance, scene.getRoot());
    SHEETS.stream().map(LabTheme::sheet).forEach(scene.getStylesheets()::add);
    Stream.of(
            appearance.darkProperty(),
            appearance.accentProperty(),
            appearance.projectorProperty(),
            appearance.presenting(),
            appearance.textSize())
        .forEach(cause -> Visibility.whileShown(theme.root(), cause).subscribe(_ -> theme.apply()));
  }

  private void apply() {
    root.getScene().setFill(Argb.color(Palette.of(appearance.darkProperty().get()).background()));
    setStyleClass("dark", appearance.darkProperty().get());
    setStyleClass("projector", appearance.projectorProperty().get());
    setStyleClass("presenting", appearance.presenting().get());
    root.setStyle(
        "-fx-font-size: "
            + appearance.textSize().get()
            + "px;"
            + AccentColor.style(
                appearance.accentProperty().get(), appearance.darkProperty().get()));
  }

  private void setStyleClass(String styleClass, boolean isSet) {
    if (!isSet) {
      root.getStyleClass().remove(styleClass);
    } else if (!root.getStyleClass().contains(styleClass)) {
      root.getStyleClass().add(styleClass);
    }
  }

  private static String sheet(String name) {
    var url = LabTheme.class.getResource("/hearsay/assets/styles/" + name);
    return Objects.requireNonNull(
            url, () -> "the style sheet " + name + " is missing from the installation")
        .toExternalForm();
  }
}
