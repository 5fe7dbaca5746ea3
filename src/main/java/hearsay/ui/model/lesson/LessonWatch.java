package hearsay.ui.model.lesson;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.teach.lesson.file.LessonFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A poller that detects changes to a lesson file. Its thread runs from the first poll to [#close].
final class LessonWatch implements AutoCloseable {
  static final long INTERVAL_NANOS = 1_000_000_000L;

  private final SerialExecutor executor = new SerialExecutor("hearsay-lesson-file");
  private final Path file;

  /// A fixed seed, so that every reload gives the same variant of the lesson.
  private final long seed;

  private volatile @Nullable Stamp stamp;

  private @Nullable CompletableFuture<Optional<LessonFile.Result>> poll;
  private long lastPollNanos;

  private record Stamp(FileTime changed, long bytes) {}

  LessonWatch(Path file, long seed) {
    this.file = file;
    this.seed = seed;
  }

  /// Returns a poller that goes on from what this one has seen, even if this one is closed.
  LessonWatch reopened() {
    var next = new LessonWatch(file, seed);
    next.stamp = stamp;
    return next;
  }

  /// Notes the file as it is now, and returns this poller. Must not run on the application thread.
  LessonWatch stamped() {
    stamp = readStamp();
    return this;
  }

  /// Reads the file's modification time and size, or returns null if the file is missing. Some
  /// editors briefly remove a file while saving it.
  private @Nullable Stamp readStamp() {
    try {
      return new Stamp(Files.getLastModifiedTime(file), Files.size(file));
    } catch (IOException gone) {
      return null;
    }
  }

  private Optional<LessonFile.Result> readIfChanged() {
    var before = stamp;
    var present = readStamp();
    if (before != null && present != null && !present.equals(before)) {
      stamp = present;
      return Optional.of(LessonFile.read(file, seed));
    }
    stamp = before == null ? present : before;
    return Optional.empty();
  }

  /// Returns the parsed lesson file if a new change has been detected; otherwise empty. `nanos`
  /// must come from a monotonic clock. Application thread only.
  Optional<LessonFile.Result> onFrame(long nanos) {
    var present = poll;
    if (present != null && present.isDone()) {
      poll = null;
      return present.resultNow();
    }
    if (present == null && nanos - lastPollNanos >= INTERVAL_NANOS) {
      lastPollNanos = nanos;
      poll = executor.submit(this::readIfChanged);
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    executor.close();
  }
}
