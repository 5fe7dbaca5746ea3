package hearsay.ui.model.task;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.verify.simulation.scale.Workers;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// A pool with one thread per processor, for long computations.
public final class WorkerThreads implements Workers, AutoCloseable {
  /// The smallest batch worth running in parallel; smaller batches run on the calling thread.
  private static final int MIN_PARALLEL_TASKS = 4;

  private final List<SerialExecutor> threads =
      Stream.generate(() -> new SerialExecutor("hearsay-workers"))
          .limit(Runtime.getRuntime().availableProcessors())
          .toList();
  private volatile boolean isCancelled;

  /// Runs all tasks. Throws [CancellationException] if [#cancel] has been called.
  @Override
  public void run(List<Runnable> tasks) {
    var begun = new AtomicInteger();
    if (tasks.size() < MIN_PARALLEL_TASKS) {
      workOn(tasks, begun);
      return;
    }
    var answers =
        threads.stream().map(thread -> thread.submit(() -> workOn(tasks, begun))).toList();
    try {
      CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).join();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw e;
      }
    }
  }

  private int workOn(List<Runnable> tasks, AtomicInteger begun) {
    for (int next; (next = begun.getAndIncrement()) < tasks.size(); ) {
      if (isCancelled) {
        throw new CancellationException("cancelled");
      }
      tasks.get(next).run();
    }
    return begun.get();
  }

  /// Prevents any further task from starting. Thread-safe.
  public void cancel() {
    isCancelled = true;
  }

  @Override
  public void close() {
    threads.forEach(SerialExecutor::close);
  }
}
