package hearsay.ui.lesson;

import hearsay.ui.control.FormControls;
import java.util.regex.Pattern;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Factory methods for the labels and buttons on lesson pages.
final class PageParts {
  /// A vector of numbers, nodes or letters, with the name that it is given, as in `V = (2, 0, 0)`.
  private static final Pattern VECTOR =
      Pattern.compile("(\\b\\p{Lu} = )?\\((\\p{L}?\\d*, )+\\p{L}?\\d*\\)");

  private PageParts() {}

  /// Keeps each vector in a text on one line.
  static String unbroken(String text) {
    return VECTOR.matcher(text).replaceAll(vector -> vector.group().replace(' ', '\u00a0'));
  }

  static Label label(String content, String style) {
    var label = new Label(unbroken(content));
    label.setWrapText(true);
    label.getStyleClass().add(style);
    return label;
  }

  /// Creates a filled banner with a tick or a cross that announces the result of a task.
  static Region verdict(String content, boolean isRight) {
    var text = label(content, "entry-title");
    text.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(text, Priority.ALWAYS);
    var banner = new HBox(mark(isRight), text);
    banner.getStyleClass().addAll("lesson-verdict", isRight ? "right" : "wrong");
    return banner;
  }

  static Region mark(boolean isTick) {
    var mark = new Region();
    mark.getStyleClass().add(isTick ? "lesson-tick" : "lesson-cross");
    return mark;
  }

  static Button button(String id, String content, Runnable action) {
    var button = new Button(content);
    button.setId(id);
    button.setMinWidth(Region.USE_PREF_SIZE);
    button.setOnAction(event -> action.run());
    return button;
  }

  static Button wide(String id, String content, Runnable action) {
    var button = button(id, content, action);
    button.getStyleClass().add("accent");
    button.setMaxWidth(Double.MAX_VALUE);
    return button;
  }

  /// Creates a button whose height grows with its wrapped content.
  static Button button(Region content) {
    return new Button("", content) {
      @Override
      public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
      }

      @Override
      protected double computePrefHeight(double width) {
        var insets = getInsets();
        var room = width < 0 ? width : width - insets.getLeft() - insets.getRight();
        return content.prefHeight(room) + insets.getTop() + insets.getBottom();
      }
    };
  }

  /// Creates a link-style button for a secondary action. The button ignores the second click of a
  /// double click, so that a double click on the previous page cannot trigger the action.
  static Button link(String id, String content, Runnable action) {
    var link = button(id, content, action);
    link.setMinWidth(0);
    link.setWrapText(true);
    FormControls.ignoreSecondClick(link);
    link.getStyleClass().addAll("flat", "link");
    return link;
  }

  /// Creates a row of the course panel.
  static Button entry(String id, String title, String about, Node status, Runnable action) {
    var name = label(title, "entry-title");
    name.setMinHeight(Region.USE_PREF_SIZE);
    name.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(name, Priority.ALWAYS);
    var more = label(about, "quiet");
    more.setMinHeight(Region.USE_PREF_SIZE);
    var button = button(new VBox(new HBox(name, status), more));
    button.setId(id);
    button.getStyleClass().add("entry");
    button.setMinWidth(0); // lets the text wrap
    button.setMaxWidth(Double.MAX_VALUE);
    button.setAccessibleText(title + ". " + about);
    button.setOnAction(event -> action.run());
    return button;
  }
}
