package hearsay.ui.shell.action;

import hearsay.base.platform.OperatingSystem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// The meaning of the modifier keys, other than Shift, that are held during a key event.
public enum Modifiers {
  NONE,
  /// Ctrl, or on macOS either Command or Control.
  SHORTCUT,
  /// A combination that is left to the system or the focused control. This includes AltGr, which
  /// Windows reports as Ctrl+Alt.
  OTHER;

  public static Modifiers of(KeyEvent event) {
    if (isMacFullScreen(event)) {
      return NONE;
    }
    if (event.isAltDown()) {
      return OTHER;
    }
    if (event.isMetaDown()) {
      return OperatingSystem.MAC.isCurrent() && !event.isControlDown() ? SHORTCUT : OTHER;
    }
    return event.isControlDown() ? SHORTCUT : NONE;
  }

  public static boolean isShortcut(KeyEvent event) {
    return of(event) == SHORTCUT;
  }

  /// Whether this is Control+Command+F. It counts as an unmodified F11, which macOS reserves.
  public static boolean isMacFullScreen(KeyEvent event) {
    return OperatingSystem.MAC.isCurrent()
        && event.getCode() == KeyCode.F
        && event.isControlDown()
        && event.isMetaDown()
        && !event.isAltDown();
  }
}
