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
  /// Waits for the command to finish, at most until `dueNanos`. Thread-safe.
  public void awaitUntilDue() throws InterruptedException {
    try {
      result.get(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // The caller proceeds even if the command has failed or is still running.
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
