package hearsay.run;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What follows a press, on the thread that owns the [RunController].
public record Callback<T>(Consumer<T> done, Consumer<Throwable> failed) {
  /// Creates a callback whose `failed` receives a message for the user.
  public static <T> Callback<T> of(Consumer<T> done, Consumer<String> failed) {
    return new Callback<>(done, failure -> failed.accept(reason(failure)));
  }

  public static String reason(Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return reason(failure.getCause());
    }
    return failure.getMessage() == null ? failure.toString() : failure.getMessage();
  }

  /// Throws the failure of a press, if there was one, in a caller that has waited for it.
  public static void rethrow(@Nullable Throwable failure) throws IOException {
    switch (failure) {
      case null -> {}
      case IOException it -> throw it;
      case RuntimeException it -> throw it;
      case Error it -> throw it;
      default -> throw new IOException(reason(failure), failure);
    }
  }

  /// Returns a callback that first runs `action`, whatever the outcome.
  Callback<T> after(Runnable action) {
    return new Callback<>(
        result -> {
          action.run();
          done.accept(result);
        },
        failure -> {
          action.run();
          failed.accept(failure);
        });
  }
}
