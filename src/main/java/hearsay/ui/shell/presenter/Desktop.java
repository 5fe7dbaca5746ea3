package hearsay.ui.shell.presenter;

import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

/// The screens on which a window may present. JavaFX thread only.
public interface Desktop {
  /// The bounds of the connected screens, the primary one first.
  ObservableValue<List<Rectangle2D>> screens();

  /// Makes a window fill one of the [#screens].
  void fill(Stage window, Rectangle2D screen);

  /// Makes a window an ordinary one again.
  void restore(Stage window, Rectangle2D bounds, boolean isMaximised);

  /// Whether a window is still on its way to the place last requested.
  boolean isMoving();

  /// Runs a task when the window has arrived, unless it is sent elsewhere first.
  void afterMoving(Runnable task);

  static Desktop ofSystem() {
    // On Linux, the visual bounds of a newly connected screen can be wrong.
    var all = Screen.getScreens();
    return new SystemDesktop(
        Bindings.createObjectBinding(() -> all.stream().map(Screen::getBounds).toList(), all));
  }

  /// Without screens, a window presents at its own size, as screenshots require.
  static Desktop none() {
    return new SystemDesktop(new SimpleObjectProperty<>(List.of()));
  }

  static Rectangle2D bounds(Stage window) {
    return new Rectangle2D(window.getX(), window.getY(), window.getWidth(), window.getHeight());
  }

  static void setBounds(Stage window, Rectangle2D bounds) {
    window.setX(bounds.getMinX());
    window.setY(bounds.getMinY());
    window.setWidth(bounds.getWidth());
    window.setHeight(bounds.getHeight());
  }
}
