package hearsay.ui.shell.presenter;

import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import java.util.function.Supplier;
import javafx.beans.Observable;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// A mouse-transparent overlay with a large status label in its corner, such as "Paused". The
/// overlay does not affect its parent's layout.
public final class StatusOverlay extends StackPane {
  private final Label label = new Label();

  public StatusOverlay(
      String id,
      Supplier<String> text,
      String icon,
      ObservableValue<Boolean> isShown,
      Observable... dependencies) {
    label.setGraphic(FormControls.icon(icon));
    LocalizedBindings.bind(label.textProperty(), text, dependencies);
    label.setId(id);
    label.getStyleClass().add("sign-words");
    setAlignment(label, Pos.TOP_LEFT);
    getChildren().add(label);
    getStyleClass().add("sign-frame");
    setMouseTransparent(true);
    visibleProperty().bind(isShown);
  }

  public Region label() {
    return label;
  }
}
