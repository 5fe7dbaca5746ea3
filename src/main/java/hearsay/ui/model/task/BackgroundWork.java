package hearsay.ui.model.task;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.file.AtomicFile;
import hearsay.base.text.Texts;
import hearsay.journal.file.RecordingException;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.story.StoryException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A queue of slow file tasks that run one at a time on a background thread. Results are delivered
/// on the next frame. Application thread only, except for [#abandon].
public final class BackgroundWork {
  private static final Texts TEXTS = Texts.of(BackgroundWork.class);
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundWork.class);

  public interface Task {
    /// Runs in the background and returns an action to run on the application thread.
    ///
    /// @param progress accepts values from 0 to 1, and throws if the task has been cancelled
    Runnable run(DoubleConsumer progress) throws Exception;
  }

  private static final class Job {
    final String label;
    final Consumer<Throwable> failed;
    final CompletableFuture<Runnable> result;

    /// For a file that is being opened, this passes the result to the waiting press.
    @Nullable CompletableFuture<Runnable> opened;

    volatile boolean isWriting;
    volatile double progress;
    volatile boolean isCancelled;

    Job(String label, Task task, Consumer<Throwable> failed, SerialExecutor files) {
      this.label = label;
      this.failed = failed;
      result = files.submit(() -> task.run(this::report));
    }

    String state() {
      if (isCancelled) {
        return TEXTS.get("progress.cancelled");
      }
      var percent = Math.round(100 * progress);
      return percent == 0 ? label + " …" : TEXTS.get("progress", label, percent);
    }

    void deliver(Runnable outcome) {
      if (opened == null) {
        outcome.run();
      } else {
        opened.complete(outcome);
      }
    }

    void cancel() {
      isCancelled = true;
      deliver(() -> {});
    }

    private void report(double done) {
      if (isCancelled) {
        throw new CancellationException("cancelled");
      }
      progress = done;
    }
  }

  private final SerialExecutor files = new SerialExecutor("hearsay-files");
  private final ReadOnlyStringWrapper status = new ReadOnlyStringWrapper("");

  /// The running task, followed by the waiting ones.
  private final Deque<Job> jobs = new ConcurrentLinkedDeque<>();

  private @Nullable Runnable quit;

  /// Progress text, such as "Saving lesson.hearsay … 40 %"; empty when idle.
  public ReadOnlyStringProperty statusProperty() {
    return status.getReadOnlyProperty();
  }

  /// Starts a task, or returns false if another is running. Cancellation does not call `failed`.
  public boolean begin(String what, Task task, Consumer<Throwable> failed) {
    if (!jobs.isEmpty()) {
      return false;
    }
    add(what, task, failed);
    return true;
  }

  /// Makes the latest task a press, so that later presses see its result.
  public void keepOrder(RunController run) {
    var job = jobs.getLast();
    job.opened = new CompletableFuture<>();
    run.await(job.opened, new Callback<>(Runnable::run, job.failed));
  }

  /// Queues a file write. The queue cannot grow large, because the user starts each write by hand.
  public void write(String what, Task task, Consumer<Throwable> failed) {
    add(what, task, failed);
    jobs.getLast().isWriting = true;
  }

  /// Defers quitting until all file writes finish. Returns false if no write is pending. If a write
  /// fails or is cancelled, the application does not quit.
  public boolean deferQuit(Runnable quitting) {
    var isWriting = jobs.stream().anyMatch(job -> job.isWriting && !job.isCancelled);
    quit = isWriting ? quitting : null;
    return isWriting;
  }

  /// Queues a task that the user has requested. It runs after all earlier tasks.
  public void add(String what, Task task, Consumer<Throwable> failed) {
    jobs.add(new Job(what, task, failed, files));
    if (jobs.size() == 1) {
      status.set(what + " …");
    }
  }

  /// Cancels the running task when it next reports progress. If an already cancelled task is still
  /// keeping the application from quitting, this method assumes that the disk is unresponsive and
  /// cancels all tasks.
  public void cancel() {
    var isStuck = quit != null && jobs.getFirst().isCancelled;
    jobs.stream().limit(isStuck ? jobs.size() : 1).forEach(Job::cancel);
    quit = null;
  }

  /// Logs unfinished writes at exit, when no window is left to report them. Thread-safe.
  public void abandon() {
    jobs.stream()
        .filter(job -> job.isWriting && !job.isCancelled && !job.result.isDone())
        .forEach(job -> LOG.warn("Exited before this task finished: {}", job.label));
  }

  public void onFrame() {
    var current = jobs.peek();
    if (current == null) {
      return;
    }
    if (!current.result.isDone()) {
      var done = current.state();
      var all = jobs.size() > 1 ? TEXTS.get("progress.more", done, jobs.size() - 1) : done;
      status.set(quit == null ? all : TEXTS.get("progress.quit", all));
      return;
    }
    jobs.remove();
    status.set(jobs.isEmpty() ? "" : jobs.getFirst().label + " …");
    if (current.isCancelled) {
      return;
    }
    if (current.result.isCompletedExceptionally()) {
      quit = null;
      current.deliver(() -> current.failed.accept(current.result.exceptionNow()));
    } else {
      current.deliver(current.result.resultNow());
    }
    var waiting = quit;
    if (waiting != null && !deferQuit(waiting)) {
      waiting.run();
    }
  }

  /// Returns a user-facing description of a failure.
  public static String reason(Throwable cause) {
    var inner = cause.getCause();
    if (inner != null && inner.toString().equals(cause.getMessage())) {
      return reason(inner); // a mere wrapper, whose message starts with a class name
    }
    return switch (cause) {
      case NoSuchFileException missing -> TEXTS.get("session.missing", missing.getFile());
      case IOException trouble -> AtomicFile.reason(trouble);
      case StoryException _, RecordingException _, IllegalArgumentException _, OutOfMemoryError _ ->
          String.valueOf(cause.getMessage());
      default -> {
        LOG.warn("A file task failed: {}", cause.toString());
        yield TEXTS.get("session.unexpected");
      }
    };
  }
}
