package hearsay.base.concurrent;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A thread-safe executor that runs blocking commands in order on one named daemon thread.
public final class SerialExecutor implements AutoCloseable {
  private final ExecutorService thread;

  public SerialExecutor(String name) {
    thread = Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
  }

  /// Queues a command. The future is completed on the executor's thread.
  public <T> CompletableFuture<T> submit(Callable<T> command) {
    var answer = new CompletableFuture<T>();
    thread.execute(() -> {
      try {
        answer.complete(command.call());
      } catch (Throwable e) {
        answer.completeExceptionally(e);
      }
    });
    return answer;
  }

  /// Rejects new commands and returns without waiting. Queued commands still run.
  @Override
  public void close() {
    thread.shutdown();
  }
}
