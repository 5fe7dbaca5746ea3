package hearsay.ui.shell.dialog;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.model.StartChoice;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.theme.LabTheme;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// Opens the Preferences, About and Glossary windows. They are not modal, and each is created on
/// first use. JavaFX thread only.
public final class Dialogs {
  private static final Texts TEXTS = Texts.of(Dialogs.class);

  /// The largest font size in pixels at which every dialog fits on a 1024 × 768 screen.
  private static final double MAX_TEXT_SIZE = 20;

  private final Stage owner;
  private final Appearance appearance;
  private final StartChoice start;
  private final Map<String, Stage> windows = new HashMap<>();
  private @Nullable GlossaryPane glossary;

  public Dialogs(Stage owner, Appearance appearance, StartChoice start) {
    this.owner = owner;
    this.appearance = appearance;
    this.start = start;
  }

  public void showPreferences(Supplier<LabSettings.WindowSize> windowSize) {
    show("preferences", () -> new PreferencesForm(appearance, start, windowSize));
  }

  public void showAbout() {
    show("about", AboutPane::new);
  }

  public void showGlossary() {
    show("glossary", this::glossary);
  }

  private GlossaryPane glossary() {
    if (glossary == null) {
      glossary = new GlossaryPane();
    }
    return glossary;
  }

  /// Returns an action that opens the glossary at the term with this key.
  public Action lookUp(String term) {
    Supplier<String> name = () -> Glossary.term(term).name();
    return Action.of(
            "glossary." + term,
            () -> {
              showGlossary();
              glossary().search(name.get());
            })
        .withText(name);
  }

  private void show(String titleKey, Supplier<Node> content) {
    var window = windows.computeIfAbsent(titleKey, _ -> create(titleKey, content.get()));
    if (!window.isShowing()) {
      // The font size is fixed while a dialog is open, so that no control moves under the mouse.
      var size = Math.clamp(appearance.textSize().get(), Appearance.DESK_TEXT, MAX_TEXT_SIZE);
      window.getScene().lookup(".dialog-body").setStyle("-fx-font-size: " + size + "px;");
      window.sizeToScene();
      window.show();
    }
    window.toFront();
    window.requestFocus();
  }

  private Stage create(String titleKey, Node content) {
    var body = FormControls.column("dialog-body", content);
    body.setAlignment(Pos.TOP_RIGHT);
    VBox.setVgrow(content, Priority.ALWAYS);
    var window =
        LabTheme.window(new Scene(new StackPane(body)), appearance, () -> TEXTS.get(titleKey));
    body.getChildren()
        .add(FormControls.button(() -> TEXTS.get("close"), "closeDialog", window::close));
    makeDialog(window, owner);
    // Translations differ in length.
    appearance.languageProperty().subscribe((_, _) -> Platform.runLater(window::sizeToScene));
    return window;
  }

  /// Gives a window its owner, and makes Esc close it even if the focused control consumes Esc.
  public static void makeDialog(Stage window, Stage owner) {
    window.initOwner(owner);
    window
        .getScene()
        .addEventFilter(
            KeyEvent.KEY_PRESSED,
            key -> {
              if (key.getCode() == KeyCode.ESCAPE) {
                window.close();
              }
            });
  }
}
