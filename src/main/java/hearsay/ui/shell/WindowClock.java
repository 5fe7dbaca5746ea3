package hearsay.ui.shell;

import hearsay.ui.model.LabViewModel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;

/// The timer that refreshes all views. The timer runs at the display's refresh rate during input or
/// message traffic, and otherwise polls slowly to save CPU time. JavaFX thread only.
final class WindowClock {
  private final LabViewModel viewModel;
  private boolean isRunning;
  private boolean isIdle;

  private final AnimationTimer timer =
      new AnimationTimer() {
        @Override
        public void handle(long nowNanos) {
          viewModel.frame(nowNanos);
          var pause = viewModel.pauseMillis(nowNanos);
          if (pause > 0) {
            timer.stop();
            isIdle = true;
            schedulePoll(pause);
          }
        }
      };

  WindowClock(LabViewModel viewModel) {
    this.viewModel = viewModel;
  }

  void start() {
    isRunning = true;
    timer.start();
  }

  void stop() {
    isRunning = false;
    timer.stop();
  }

  /// Returns to the full frame rate after mouse or keyboard input.
  void onInput() {
    viewModel.onInput(System.nanoTime());
    wake();
  }

  private void schedulePoll(int millis) {
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Platform::runLater)
        .execute(this::poll);
  }

  private void poll() {
    if (!isRunning || !isIdle) {
      return;
    }
    var nowNanos = System.nanoTime();
    if (viewModel.isPulseDue(nowNanos)) {
      viewModel.pulse(nowNanos);
    }
    var pause = viewModel.pauseMillis(nowNanos);
    if (pause > 0) {
      schedulePoll(pause);
    } else {
      wake();
    }
  }

  private void wake() {
    if (isRunning && isIdle) {
      isIdle = false;
      timer.start();
    }
  }
}
