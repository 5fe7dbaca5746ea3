package hearsay.run;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The part of a press that may block. Its task runs on another thread, and [RunQueue] runs its
/// callbacks on the owner's.
final class Job<T> {
  /// The time after which a job shows its label. Most take a few milliseconds.
  private static final Duration SLOW = Duration.ofMillis(300);

  enum Kind {
    /// Further steps may follow as soon as the task has returned, before its result is known.
    STEP,
    /// Later presses wait for the callback.
    ALONE,
    /// Like [#ALONE], but the label shows at once.
    ANNOUNCED
  }

  private final Kind kind;
  private final String label;
  private final Supplier<Duration> patience;
  private final Callable<CompletableFuture<T>> task;
  private final Callback<T> callback;
  private final CompletableFuture<Long> beganNanos = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private Runnable onLeftBehind = () -> {};

  /// Creates a job that may hold up later presses for as long as `patience` says.
  Job(
      Kind kind,
      String label,
      Supplier<Duration> patience,
      Callable<CompletableFuture<T>> task,
      Callback<T> callback) {
    this.kind = kind;
    this.label = label;
    this.patience = patience;
    this.task = task;
    this.callback = callback;
  }

  /// Makes the job fail instead of finishing late.
  void failIfLeftBehind(Exception reason) {
    onLeftBehind = () -> result.completeExceptionally(reason);
  }

  void startAfter(@Nullable Job<?> previous, Executor executor, LongSupplier nanoTime) {
    var turn = previous == null ? CompletableFuture.completedFuture(true) : previous.released;
    var _ =
        turn.thenRun(() -> {
          beganNanos.complete(nanoTime.getAsLong());
          executor.execute(this::run);
        });
  }

  private void run() {
    try {
      var _ =
          task.call()
              .handle((value, failure) ->
                  failure == null ? result.complete(value) : result.completeExceptionally(failure));
    } catch (Throwable failure) {
      result.completeExceptionally(failure);
    }
    released.complete(true);
  }

  boolean isStep() {
    return kind == Kind.STEP;
  }

  boolean hasBegun() {
    return beganNanos.isDone();
  }

  boolean isDone() {
    return result.isDone();
  }

  boolean isOverdue(long nowNanos) {
    return !isDone() && hasTaken(patience.get(), nowNanos);
  }

  String progress(long nowNanos) {
    return kind == Kind.ANNOUNCED || hasTaken(SLOW, nowNanos) ? label : "";
  }

  private boolean hasTaken(Duration time, long nowNanos) {
    return nowNanos - beganNanos.getNow(nowNanos) >= time.toNanos();
  }

  void leaveBehind() {
    onLeftBehind.run();
    released.complete(true);
  }

  void runCallback() {
    if (result.isCompletedExceptionally()) {
      callback.failed().accept(result.exceptionNow());
    } else {
      callback.done().accept(result.resultNow());
    }
  }
}
