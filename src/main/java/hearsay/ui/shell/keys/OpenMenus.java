package hearsay.ui.shell.keys;

import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;

/// Finds and closes the menus that take keys away from the window. JavaFX thread only.
final class OpenMenus {
  /// The text of the Esc that [#leaveBar] sends, which only the menu bar may act on.
  private static final String FOR_BAR = "leave the menu bar";

  private OpenMenus() {}

  static boolean exist() {
    return Window.getWindows().stream().anyMatch(ContextMenu.class::isInstance);
  }

  static void close() {
    Window.getWindows().stream()
        .filter(ContextMenu.class::isInstance)
        .toList()
        .forEach(Window::hide);
  }

  /// Whether the key navigates the menu bar after F10 or Alt. In that mode, JavaFX marks a menu as
  /// hovered and leaves the focus where it was.
  static boolean isForBar(Scene scene, KeyCode code) {
    if (!code.isArrowKey() && code != KeyCode.ENTER && code != KeyCode.ESCAPE) {
      return false;
    }
    var bar = scene.lookup("#menuBar");
    return !bar.isHover() && bar.lookupAll(".menu-button").stream().anyMatch(Node::isHover);
  }

  /// Ends that mode, for which JavaFX has no method.
  static void leaveBar(Scene scene) {
    Event.fireEvent(
        scene,
        new KeyEvent(
            KeyEvent.KEY_PRESSED, "", FOR_BAR, KeyCode.ESCAPE, false, false, false, false));
  }

  static boolean isLeavingBar(KeyEvent event) {
    return FOR_BAR.equals(event.getText());
  }
}
