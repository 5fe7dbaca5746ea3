package hearsay.rivals;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// A thread that makes one majority write after another, without a pause.
final class BackgroundWriter {
  private final FutureTask<Long> task;
  private volatile boolean isStopped;

  BackgroundWriter(Engine engine) {
    task =
        new FutureTask<>(() -> {
          var count = 0L;
          for (; !isStopped; count++) {
            engine.addToMajority();
          }
          return count;
        });
    Thread.ofPlatform().start(task);
  }

  /// Waits for the last write and returns the number of writes.
  ///
  /// @throws ExecutionException if a write failed
  long stop() throws ExecutionException, InterruptedException {
    isStopped = true;
    return task.get();
  }
}
