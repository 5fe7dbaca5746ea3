package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.CartNames;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.action.Modifiers;
import hearsay.ui.shell.action.Shortcut;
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

  /// The text keys for the keys whose effect depends on what is open.
  private static final Map<KeyCode, String> CONTEXT_KEYS =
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

  /// Shows a handled key press, where `key` is the code after keyboard layout translation and
  /// `update` is what a digit key does.
  public void pressed(KeyEvent event, KeyCode key, ActionList actions, Operation update) {
    if (strip.getParent() == null) {
      return;
    }
    if (key.isDigitKey() && !key.getName().endsWith("0")) {
      var what = Modifiers.isShortcut(event) ? "pressed.arm" : "pressed.count";
      var node = key.getName().substring(key.getName().length() - 1);
      show(event, key, TEXTS.get(what, CartNames.operation(update), "n" + node));
    } else if (CONTEXT_KEYS.containsKey(key)) {
      show(event, key, TEXTS.get(CONTEXT_KEYS.get(key)));
    } else {
      actions
          .find(Shortcut.of(event, key))
          .ifPresent(action -> show(event, key, action.text().get()));
    }
  }

  /// Shows a letter key that chose an answer in a lesson instead of running its usual command.
  public void answered(KeyEvent event, KeyCode key) {
    show(event, key, TEXTS.get("pressed.answer"));
  }

  /// Shows a key press with the given meaning.
  public void show(KeyEvent event, KeyCode key, String meaning) {
    if (strip.getParent() == null) {
      return;
    }
    cap.setText(Shortcut.of(event, key).text());
    description.setText(meaning);
    strip.getChildren().setAll(cap, description);
    hideTimer.playFromStart();
  }
}
