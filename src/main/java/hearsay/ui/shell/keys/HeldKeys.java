package hearsay.ui.shell.keys;

import java.util.EnumMap;
import java.util.Map;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// Tracks the keys being held down in order to detect auto-repeat.
///
/// While Command is held on macOS, JavaFX sends a release after every press, even a repeated one. A
/// key that toggles something therefore counts as held until another key is pressed or released.
/// Other keys do not, so that the user can hold Command and tap Z several times.
final class HeldKeys {
  /// A map from JavaFX key code to translated key code.
  private final Map<KeyCode, KeyCode> down = new EnumMap<>(KeyCode.class);

  private @Nullable KeyCode releasedWithCommand;

  /// Records a press and returns whether it is an auto-repeat.
  boolean press(KeyEvent event, KeyCode translated) {
    var isToggle = translated.isDigitKey() || translated == KeyCode.A || translated == KeyCode.F11;
    var isStillHeld = isToggle && event.isMetaDown() && translated == releasedWithCommand;
    releasedWithCommand = null;
    return down.put(event.getCode(), translated) == translated || isStillHeld;
  }

  /// Records a release and returns the translated code of its press, or null if there was none.
  @Nullable KeyCode release(KeyEvent event) {
    var translated = down.remove(event.getCode());
    releasedWithCommand = event.isMetaDown() ? translated : null;
    return translated;
  }

  /// Whether a press of this event's key was recorded and has not been released.
  boolean isDown(KeyEvent event) {
    return down.containsKey(event.getCode());
  }

  void clear() {
    down.clear();
    releasedWithCommand = null;
  }
}
