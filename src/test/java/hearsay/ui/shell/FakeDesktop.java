package hearsay.ui.shell;

import hearsay.ui.shell.presenter.Desktop;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Rectangle2D;
import javafx.stage.Stage;

/// Screens that a test connects and disconnects. Windows move between them at once.
final class FakeDesktop implements Desktop {
  private final ObjectProperty<List<Rectangle2D>> screens = new SimpleObjectProperty<>(List.of());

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
