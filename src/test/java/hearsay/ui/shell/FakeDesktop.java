package hearsay.ui.shell;

import hearsay.ui.shell.presenter.Desktop;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Rectangle2D;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javafx.stage.Window;

/// Screens that a test connects and disconnects. Windows move between them at once.
public final class FakeDesktop implements Desktop {
  private final ObjectProperty<List<Rectangle2D>> screens = new SimpleObjectProperty<>(List.of());

  /// Presses and releases a key in a window, as if that window had the focus.
  public static void press(Window window, KeyCode key) {
    var focused = window.getScene().getFocusOwner();
    var target = focused == null ? window.getScene().getRoot() : focused;
    for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
      target.fireEvent(new KeyEvent(type, "", "", key, false, false, false, false));
    }
  }

  @Override
  public ObjectProperty<List<Rectangle2D>> screens() {
    return screens;
  }

  @Override
  public void fill(Stage window, Rectangle2D screen) {
    Desktop.setBounds(window, screen);
  }

  @Override
  public void restore(Stage window, Rectangle2D bounds, boolean isMaximised) {
    Desktop.setBounds(window, bounds);
  }

  @Override
  public boolean isMoving() {
    return false;
  }

  @Override
  public void afterMoving(Runnable task) {
    task.run();
  }
}
