package hearsay.ui.shell.action;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Texts;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import java.util.function.Supplier;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// A key combination.
///
/// @param key the current JavaFX name of the key
/// @param command the command whose key the user can change; null for a fixed key
/// @param hasControl whether Ctrl, or Command on macOS, must be held
public record Shortcut(
    Supplier<String> key, @Nullable KeyCommand command, boolean hasControl, boolean hasShift) {
  private static final Texts TEXTS = Texts.of(Shortcut.class);

  public static Shortcut of(KeyCommand command) {
    return new Shortcut(() -> KeyChoice.current().key(command), command, false, false);
  }

  public static Shortcut of(KeyCode code) {
    return new Shortcut(code::getName, null, false, false);
  }

  /// The combination that was pressed, where `code` is the key after layout translation.
  public static Shortcut of(KeyEvent event, KeyCode code) {
    return new Shortcut(code::getName, null, Modifiers.isShortcut(event), event.isShiftDown());
  }

  public static Shortcut control(KeyCode code) {
    return new Shortcut(code::getName, null, true, false);
  }

  public Shortcut withShift(boolean isHeld) {
    return new Shortcut(key, command, hasControl, isHeld);
  }

  boolean matches(Shortcut other) {
    return hasControl == other.hasControl
        && hasShift == other.hasShift
        && key.get().equals(other.key.get());
  }

  /// The name of the combination in the current language and the platform's notation.
  public String text() {
    var name = KeyChoice.nameOf(key.get());
    return OperatingSystem.MAC.isCurrent()
        ? macModifiers() + name
        : (hasControl ? TEXTS.get("key.control") + "+" : "")
            + (hasShift ? TEXTS.get("key.shift") + "+" : "")
            + name;
  }

  private String macModifiers() {
    if (hasControl && hasShift && key.get().matches("[1-9]")) {
      return "⌃⇧"; // Shift+Command+3, 4 and 5 take screenshots
    }
    return (hasShift ? "⇧" : "") + (hasControl ? "⌘" : "");
  }
}
