package hearsay.ui;

import static org.awaitility.Awaitility.await;

import hearsay.ui.model.LabViewModel;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.testfx.util.WaitForAsyncUtils;

/// Looks at what is on the screen, on the toolkit's thread.
public final class OnFx {
  public static final Duration LIMIT = Duration.ofSeconds(60);

  private OnFx() {}

  public static <T> T onFx(Callable<T> task) {
    return WaitForAsyncUtils.waitForAsyncFx(LIMIT.toMillis(), task);
  }

  public static void until(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(15)).until(() -> onFx(condition));
  }

  /// The same for a lab that has no timer.
  public static void until(LabViewModel lab, Callable<Boolean> condition) {
    until(() -> {
      lab.pulse(System.nanoTime());
      return condition.call();
    });
  }

  public static void close(LabViewModel lab) {
    onFx(() -> {
      lab.close();
      return true;
    });
  }
}
