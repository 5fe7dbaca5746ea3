package hearsay.ui.model.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// A submitted command and its callbacks. `progressText` is shown once `dueNanos` has passed.
public record PendingCommand<T>(
    String progressText,
    long dueNanos,
    CompletableFuture<T> result,
    Consumer<T> done,
    Consumer<String> failed) {
  /// How long a command may be overdue before it counts as stuck, as on a disk that never answers.
  private static final long STUCK_NANOS = 5_000_000_000L;

  /// Waits for the command to succeed or fail. Returns false if it is stuck. Thread-safe.
  public boolean await() throws InterruptedException {
    try {
      result.get(dueNanos + STUCK_NANOS - System.nanoTime(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException _) {
      return result.isDone();
    }
  }

  public void runCallback() {
    if (result.isCompletedExceptionally()) {
      failed.accept(reason(result.exceptionNow()));
    } else {
      done.accept(result.resultNow());
    }
  }

  public static String reason(Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return reason(failure.getCause());
    }
    return failure.getMessage() == null ? failure.toString() : failure.getMessage();
  }
}
