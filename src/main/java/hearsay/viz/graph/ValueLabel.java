package hearsay.viz.graph;

import javafx.scene.control.Label;

/// The counter's value, as large as its digits allow.
final class ValueLabel extends Label {
  private static final String[] CLASSES = {
    "digits-2", "digits-3", "digits-5", "digits-7", "digits-9", "digits-many"
  };

  ValueLabel(String node) {
    setId("value-" + node);
    getStyleClass().add("value");
    setMinWidth(0);
  }

  void show(String value) {
    if (value.equals(getText())) {
      return;
    }
    setText(value);
    getStyleClass().removeAll(CLASSES);
    var length = value.length();
    if (length > 1) {
      getStyleClass()
          .add(CLASSES[length <= 3 ? length - 2 : Math.min(length / 2, CLASSES.length - 1)]);
    }
  }
}
