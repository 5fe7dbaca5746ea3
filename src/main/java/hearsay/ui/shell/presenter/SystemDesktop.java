package hearsay.ui.shell.presenter;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import javafx.animation.PauseTransition;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Rectangle2D;
import javafx.stage.Stage;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// Moves a window between real screens. JavaFX can only fill the screen that a window is on, so the
/// window leaves full screen, moves, and enters it again. JavaFX thread only.
final class SystemDesktop implements Desktop {
  /// A window manager applies a request later, and JavaFX does not say when it has.
  private static final Duration BETWEEN_REQUESTS = Duration.millis(200);

  private final ObservableValue<List<Rectangle2D>> screens;
  private final Queue<Runnable> requests = new ArrayDeque<>();
  private final PauseTransition pause = new PauseTransition(BETWEEN_REQUESTS);
  private boolean isWaiting;
  private @Nullable Rectangle2D filled;

  SystemDesktop(ObservableValue<List<Rectangle2D>> screens) {
    this.screens = screens;
    pause.setOnFinished(_ -> sendNext());
  }

  @Override
  public ObservableValue<List<Rectangle2D>> screens() {
    return screens;
  }

  @Override
  public void fill(Stage window, Rectangle2D screen) {
    requests.clear();
    // A full-screen window's bounds differ from its screen's by the frame, a notch or rounding, so
    // they cannot tell whether the screen has been resized.
    boolean isResized = window.isFullScreen() && filled != null && !filled.equals(screen);
    filled = screen;
    if (isWaiting || isResized || !ScreenRoles.holdsCentre(screen, Desktop.bounds(window))) {
      var smallest = new Rectangle2D(0, 0, window.getMinWidth(), window.getMinHeight());
      move(window, ScreenRoles.centredOn(screen, smallest));
    }
    finish(window, () -> window.setFullScreen(true));
  }

  @Override
  public void restore(Stage window, Rectangle2D bounds, boolean isMaximised) {
    requests.clear();
    move(window, bounds);
    finish(window, () -> window.setMaximized(isMaximised));
  }

  @Override
  public boolean isMoving() {
    return isWaiting;
  }

  private void move(Stage window, Rectangle2D bounds) {
    if (window.isFullScreen() || window.isMaximized()) {
      requests.add(() -> {
        window.setFullScreen(false);
        window.setMaximized(false);
      });
    }
    requests.add(() -> Desktop.setBounds(window, bounds));
  }

  private void finish(Stage window, Runnable last) {
    requests.add(last);
    // On Windows, a full-screen window without the focus drops behind all others.
    afterMoving(window::requestFocus);
  }

  @Override
  public void afterMoving(Runnable task) {
    requests.add(task);
    if (!isWaiting) {
      sendNext();
    }
  }

  private void sendNext() {
    isWaiting = !requests.isEmpty();
    if (isWaiting) {
      requests.remove().run();
      pause.playFromStart();
    }
  }
}
