package hearsay.ui.export.picture;

import hearsay.base.text.Texts;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;

/// Blocking access to the JavaFX thread, for image exports and the screenshot tour.
public final class FxThread {
  private static final Texts TEXTS = Texts.of(FxThread.class);

  /// The timeout for every wait, far longer than any task takes even on a busy machine.
  private static final long LIMIT_SECONDS = 60;

  private FxThread() {}

  /// An expected failure, such as a timeout, with a message for the user.
  public static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Failure(String message) {
      super(message);
    }
  }

  /// Starts JavaFX unless it is already running.
  ///
  /// @throws Failure if there is no display
  public static void start() {
    var started = new CompletableFuture<Boolean>();
    try {
      Platform.startup(() -> started.complete(true));
      Platform.setImplicitExit(false);
    } catch (IllegalStateException alreadyRunning) {
      return;
    } catch (UnsupportedOperationException | ExceptionInInitializerError e) {
      throw new Failure(TEXTS.get("no_display", String.valueOf(e.getMessage())));
    }
    await(started, () -> TEXTS.get("no_toolkit"));
  }

  /// Runs a task on the JavaFX thread and returns its result.
  ///
  /// @throws Failure if the task times out or the caller is interrupted
  public static <T> T get(Callable<T> task) {
    var future = new FutureTask<>(task);
    Platform.runLater(future);
    return await(future, () -> TEXTS.get("slow"));
  }

  public static void run(Runnable task) {
    get(() -> {
      task.run();
      return true;
    });
  }

  /// Waits until a condition holds, checking it on every JavaFX pulse. `what` describes the
  /// condition in the error message if the wait times out.
  public static void until(Supplier<String> what, BooleanSupplier condition) {
    var holds = new CompletableFuture<Boolean>();
    var timer =
        new AnimationTimer() {
          @Override
          public void handle(long nowNanos) {
            if (condition.getAsBoolean()) {
              holds.complete(true);
            }
          }
        };
    run(timer::start);
    try {
      await(holds, () -> TEXTS.get("condition.timeout", what.get()));
    } finally {
      run(timer::stop);
    }
  }

  /// Waits until the window has been laid out and redrawn.
  public static void nextPulses() {
    var count = new int[1];
    until(() -> TEXTS.get("condition.drawn"), () -> ++count[0] > 2);
  }

  private static <T> T await(Future<T> future, Supplier<String> timeoutMessage) {
    try {
      return future.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      future.cancel(false);
      throw new Failure(timeoutMessage.get());
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case Failure failure -> failure;
        case OutOfMemoryError _ -> new Failure(TEXTS.get("memory"));
        case null, default ->
            new IllegalStateException("failed on the JavaFX thread: " + e.getCause(), e.getCause());
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure(TEXTS.get("interrupted"));
    }
  }
}
