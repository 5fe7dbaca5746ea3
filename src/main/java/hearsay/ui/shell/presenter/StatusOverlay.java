package hearsay.ui.shell.presenter;

import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;

/// A mouse-transparent overlay with a large status label in its corner, such as an offer to open a
/// dropped file. The overlay does not affect its parent's layout.
public final class StatusOverlay extends StackPane {
  public StatusOverlay(
      String id, Supplier<String> text, String icon, ObservableValue<Boolean> isShown) {
    var label = new Label();
    label.setGraphic(FormControls.icon(icon));
    LocalizedBindings.bind(label.textProperty(), text);
    label.setId(id);
    label.getStyleClass().add("sign-words");
    setAlignment(label, Pos.TOP_LEFT);
    getChildren().add(label);
    getStyleClass().add("sign-frame");
    setMouseTransparent(true);
    visibleProperty().bind(isShown);
  }
}
