package hearsay.ui.shell.steps;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.steps.StoryPlayer;
import javafx.application.Platform;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The field in which the user types or pastes a story. JavaFX thread only.
final class StoryField {
  private static final Texts TEXTS = Texts.of(StoryField.class);

  private StoryField() {}

  static Region create(StoryPlayer player) {
    var entering = player.enteringProperty();
    var field = new OneLine();
    var error = new Label();
    Runnable open =
        () -> player.open(field.getText()).ifPresent(why -> error.setText(TEXTS.get("error", why)));
    field.setId("storyText");
    field.setPromptText("n1+1>m1 m1>n2 n2-1>m2 m2>n3");
    field.setOnAction(_ -> open.run());
    field.textProperty().subscribe(() -> error.setText(""));
    HBox.setHgrow(field, Priority.ALWAYS);
    error.setId("storyError");
    error.getStyleClass().add("story-error");
    error.setWrapText(true);
    field.accessibleHelpProperty().bind(error.textProperty());
    Visibility.bind(error, error.textProperty().isNotEmpty());
    var name = new Label();
    LocalizedBindings.bind(name.textProperty(), () -> TEXTS.get("story"));
    name.getStyleClass().add("step-title");
    name.setLabelFor(field);
    var start = FormControls.button(() -> TEXTS.get("open"), "storyStart", open);
    start.getStyleClass().add("accent");
    var cancel =
        FormControls.button(() -> TEXTS.get("cancel"), "storyCancel", () -> entering.set(false));
    var row = new HBox(name, field, start, cancel);
    row.getStyleClass().addAll("step-row", "step-line");
    var form = new VBox(row, error);
    form.setOnKeyPressed(
        key -> {
          if (key.getCode() == KeyCode.ESCAPE) {
            entering.set(false);
          }
        });
    Visibility.bind(form, entering);
    entering.subscribe(
        isEntering -> {
          if (isEntering) {
            field.setText(player.latestText());
            error.setText("");
            // The click that opened the field moves the focus to the graph first.
            Platform.runLater(
                () -> {
                  field.requestFocus();
                  field.selectAll();
                });
          }
        });
    return form;
  }

  /// A plain field drops pasted line breaks, which would join two steps.
  private static final class OneLine extends TextField {
    @Override
    public void paste() {
      var text = Clipboard.getSystemClipboard().getString();
      if (text != null) {
        replaceSelection(text.replaceAll("\\s+", " "));
      }
    }
  }
}
