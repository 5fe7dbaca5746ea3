package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.shell.help.KeyRebinder;
import java.util.Map;
import javafx.animation.PauseTransition;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.util.Duration;

/// An optional strip that shows the audience each shortcut pressed and its effect. The strip has
/// its own row at the bottom of the window, so it covers no content. JavaFX thread only.
public final class KeyStrip {
  private static final Texts TEXTS = Texts.of(KeyStrip.class);

  private static final Duration DISPLAY_TIME = Duration.seconds(3);

  private static final Map<KeyCode, String> WITH_CTRL =
      Map.of(KeyCode.Z, "name.undo", KeyCode.Y, "name.redo", KeyCode.A, "pressed.all");

  /// The resource key of the description for each fixed shortcut that does not use Ctrl.
  private static final Map<KeyCode, String> WITHOUT_CTRL =
      Map.of(KeyCode.ENTER, "pressed.enter", KeyCode.ESCAPE, "pressed.close");

  private final Label cap = new Label();
  private final Label description = new Label();
  private final PauseTransition hideTimer = new PauseTransition(DISPLAY_TIME);
  private final HBox strip = new HBox();

  public KeyStrip(BorderPane root, Appearance appearance) {
    cap.getStyleClass().add("key-cap");
    description.getStyleClass().add("key-words");
    strip.getStyleClass().add("key-strip");
    strip.setId("keyStrip");
    hideTimer.setOnFinished(event -> strip.getChildren().clear());
    appearance.keysShownProperty().subscribe(isOn -> root.setBottom(isOn ? strip : null));
  }

  /// Shows a handled key press, where `key` is the code after keyboard layout translation.
  public void pressed(KeyEvent event, KeyCode key) {
    if (strip.getParent() == null) {
      return;
    }
    var fixed = event.isShortcutDown() ? WITH_CTRL : WITHOUT_CTRL;
    if (key.isDigitKey()) {
      var what = event.isShortcutDown() ? "pressed.arm" : "pressed.count";
      var node = key.getName().substring(key.getName().length() - 1);
      show(event, key, TEXTS.get(what, event.isShiftDown() ? "−1" : "+1", "n" + node));
    } else if (fixed.containsKey(key)) {
      show(event, key, TEXTS.get(fixed.get(key)));
    } else if (!event.isShortcutDown()) {
      KeyChoice.current()
          .find(key.getName())
          .ifPresent(command -> show(event, key, KeyRebinder.name(command)));
    }
  }

  /// Shows a letter key that chose an answer in a lesson instead of running its usual command.
  public void answered(KeyEvent event, KeyCode key) {
    if (strip.getParent() != null) {
      show(event, key, TEXTS.get("pressed.answer"));
    }
  }

  private void show(KeyEvent event, KeyCode key, String meaning) {
    cap.setText(
        (event.isShortcutDown() ? "Ctrl + " : "")
            + (event.isShiftDown() ? "Shift + " : "")
            + KeyChoice.nameOf(key.getName()));
    description.setText(meaning);
    strip.getChildren().setAll(cap, description);
    hideTimer.playFromStart();
  }
}
