package hearsay.ui.shell.theme;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.BundledFonts;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.stage.Stage;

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

  /// Puts a scene into a further window with the app's look and icon. The window is not yet shown.
  public static Stage window(Scene scene, Appearance appearance, Supplier<String> title) {
    scene.getRoot().getStyleClass().add("lab");
    apply(scene, appearance);
    var window = new Stage();
    window.setScene(scene);
    window.getIcons().setAll(AppIcon.sizes());
    LocalizedBindings.bind(window.titleProperty(), title);
    return window;
  }

  public static void apply(Scene scene, Appearance appearance) {
    BundledFonts.install();
    var theme = new LabTheme(appearance, scene.getRoot());
    SHEETS.stream().map(FormControls::styleSheet).forEach(scene.getStylesheets()::add);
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
    Styles.toggle(root, "dark", appearance.darkProperty().get());
    Styles.toggle(root, "projector", appearance.projectorProperty().get());
    Styles.toggle(root, "presenting", appearance.presenting().get());
    root.setStyle(
        "-fx-font-size: "
            + appearance.textSize().get()
            + "px;"
            + AccentColor.style(
                appearance.accentProperty().get(), appearance.darkProperty().get()));
  }
}
