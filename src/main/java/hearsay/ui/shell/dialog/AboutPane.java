package hearsay.ui.shell.dialog;

import hearsay.base.text.Texts;
import hearsay.ui.control.FxmlForm;
import hearsay.ui.shell.theme.AppIcon;
import java.lang.module.ModuleDescriptor;
import java.util.Optional;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.image.ImageView;
import javafx.scene.layout.HBox;

/// The program's name, purpose, licence and versions.
final class AboutPane extends HBox {
  @FXML private ImageView icon;
  @FXML private Label product;
  @FXML private Label platform;

  AboutPane() {
    FxmlForm.load(this, "about.fxml", Texts.of(AboutPane.class));
    icon.setImage(AppIcon.sizes().getLast());
    Optional.ofNullable(AboutPane.class.getModule().getDescriptor())
        .flatMap(ModuleDescriptor::rawVersion)
        .ifPresent(version -> product.setText("Hearsay " + version));
    platform.setText(
        "Java %s · JavaFX %s · %s"
            .formatted(
                System.getProperty("java.version"),
                System.getProperty("javafx.version"),
                System.getProperty("os.name")));
  }
}
