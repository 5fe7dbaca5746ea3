package hearsay.ui.control;

import static java.util.Objects.requireNonNull;

import hearsay.ui.draw.TextLines;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextFormatter;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Factory methods for the controls of forms and toolbars.
public final class FormControls {
  private FormControls() {}

  public static VBox column(String style, Node... parts) {
    var column = new VBox(parts);
    column.getStyleClass().add(style);
    return column;
  }

  public static HBox row(String style, Node... parts) {
    var row = new HBox(parts);
    row.getStyleClass().add(style);
    return row;
  }

  /// Creates an empty region that takes the spare width of a row.
  public static Region spacer() {
    var spacer = new Region();
    HBox.setHgrow(spacer, Priority.ALWAYS);
    return spacer;
  }

  public static Label label(String text, String style) {
    var label = new Label(text);
    label.setWrapText(true);
    label.setMaxWidth(Double.MAX_VALUE);
    label.getStyleClass().add(style);
    return label;
  }

  /// Creates a label that wraps its text and is updated when the language or a dependency changes.
  public static Label label(Supplier<String> text, String style, Observable... dependencies) {
    var label = label("", style);
    LocalizedBindings.bind(label.textProperty(), text, dependencies);
    return label;
  }

  public static Button button(
      Supplier<String> text, String id, Runnable action, Observable... dependencies) {
    var button = new Button();
    LocalizedBindings.bind(button.textProperty(), text, dependencies);
    button.setId(id);
    button.setOnAction(event -> action.run());
    return button;
  }

  /// Creates an "×" button, whose name is in its tooltip and is read by screen readers.
  public static Button closeButton(Supplier<String> name, String id, Runnable action) {
    var button = button(() -> "×", id, action);
    button.setMinWidth(Region.USE_PREF_SIZE);
    Tooltips.install(button, name);
    LocalizedBindings.bind(button.accessibleTextProperty(), name);
    return button;
  }

  /// Creates an area for at most `maxLength` characters. It wraps only the text that JavaFX can
  /// wrap; see [TextLines].
  public static TextArea textArea(int maxLength) {
    var area = new TextArea();
    area.setWrapText(true);
    // If the style sheet set the skin, JavaFX would cache the first style without the text colour.
    area.setSkin(new Skins.OfTextArea(area));
    // In a filter, because the area lays out a change before it notifies its listeners.
    area.setTextFormatter(
        new TextFormatter<>(change -> {
          if (TextLines.isComplex(change.getText())) {
            area.setWrapText(false);
          }
          return change.getControlNewText().length() <= maxLength ? change : null;
        }));
    // Undo bypasses the filter, so wrapping resumes only when no such text can come back.
    area.textProperty()
        .subscribe((_, _) ->
            Platform.runLater(() -> {
              if (!area.isUndoable() && !area.isRedoable()) {
                area.setWrapText(!TextLines.isComplex(area.getText()));
              }
            }));
    return area;
  }

  /// Returns the URL of a bundled style sheet, such as "lesson.css".
  public static String styleSheet(String name) {
    var url = FormControls.class.getResource("/hearsay/assets/styles/" + name);
    return requireNonNull(url, "the style sheet " + name + " is missing from the installation")
        .toExternalForm();
  }

  /// Creates an icon whose shape is defined by a style class.
  public static Region icon(String style) {
    var icon = new Region();
    icon.getStyleClass().addAll("icon", style);
    return icon;
  }

  /// Makes a button ignore the second click of a double click. This prevents accidental activation
  /// when the button appears in place of another button that the user has just clicked.
  public static void ignoreSecondClick(Button button) {
    button.addEventFilter(
        MouseEvent.MOUSE_PRESSED,
        event -> {
          if (event.getClickCount() > 1) {
            event.consume();
          }
        });
  }
}
