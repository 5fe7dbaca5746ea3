package hearsay.ui.graph.card;

import java.util.List;
import javafx.scene.control.Label;

/// The label for a counter value. Its font shrinks as the number of digits grows.
final class ValueLabel extends Label {
  private static final String[] CLASSES = {
    "digits-1", "digits-2", "digits-3", "digits-5", "digits-7", "digits-9", "digits-many"
  };

  private static final int ROLL_STEPS = 5;

  ValueLabel(String node) {
    setId("value-" + node);
    getStyleClass().add("value");
    setMinWidth(0);
  }

  void show(String value) {
    if (value.equals(getText())) {
      return;
    }
    var before = styleClass(getText());
    setText(value);
    // Changing a style class makes JavaFX rematch all CSS.
    if (!styleClass(value).equals(before)) {
      getStyleClass().removeAll(before);
      getStyleClass().addAll(styleClass(value));
    }
  }

  /// Shows the value on its way in from above, from 0 to 1. It moves in steps, because each change
  /// repaints its card.
  void roll(double part) {
    double left = 1 - Math.ceil(ROLL_STEPS * part) / ROLL_STEPS;
    setTranslateY(-Math.rint(0.5 * getFont().getSize() * left));
    setOpacity(1 - 0.7 * left);
  }

  private static List<String> styleClass(String value) {
    var length = value.length();
    return length == 0
        ? List.of()
        : List.of(CLASSES[length <= 3 ? length - 1 : Math.min(length / 2 + 1, CLASSES.length - 1)]);
  }
}
