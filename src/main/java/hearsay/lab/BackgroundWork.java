package hearsay.lab;

import hearsay.cluster.CommandQueue;
import hearsay.journal.file.SessionException;
import hearsay.text.Texts;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// Something with files that takes a while, one at a time, on a thread of its own. What is to be
/// done when it has ended is done by the first pulse that finds it so. All methods are for the
/// application thread.
final class BackgroundWork {
  private static final Texts TEXTS = Texts.of(BackgroundWork.class);

  /// The work itself.
  interface Task {
    /// Does it, off the application thread.
    ///
    /// @param progress to be told 0 to 1 now and then; throws if the work was cancelled
    /// @return what is to be done on the application thread then
    Runnable run(DoubleConsumer progress) throws Exception;
  }

  /// Work under way.
  private static final class Piece {
    final String words;
    final Consumer<Throwable> failed;
    final CompletableFuture<Runnable> answer;
    volatile double progress;
    volatile boolean isCancelled;

    Piece(String words, Task task, Consumer<Throwable> failed, CommandQueue files) {
      this.words = words;
      this.failed = failed;
      answer = files.submit(() -> task.run(this::report));
    }

    private void report(double done) {
      if (isCancelled) {
        throw new CancellationException("cancelled");
      }
      progress = done;
    }
  }

  private final CommandQueue files = new CommandQueue("hearsay-files");
  private final ReadOnlyStringWrapper words = new ReadOnlyStringWrapper("");

  /// The first is under way, the others wait for it.
  private final Deque<Piece> pieces = new ArrayDeque<>();

  /// "Saving lesson.hearsay … 40 %" while there is work; else empty.
  ReadOnlyStringProperty wordsProperty() {
    return words.getReadOnlyProperty();
  }

  /// Begins, unless something else is under way.
  ///
  /// @param failed told why it broke off; not if it was cancelled
  /// @return whether it began
  boolean begin(String what, Task task, Consumer<Throwable> failed) {
    if (!pieces.isEmpty()) {
      return false;
    }
    add(what, task, failed);
    return true;
  }

  /// The same after all that is under way or waits; each was asked for in a dialog, so they are
  /// few.
  void add(String what, Task task, Consumer<Throwable> failed) {
    pieces.add(new Piece(what, task, failed, files));
    if (pieces.size() == 1) {
      words.set(what + " …");
    }
  }

  /// Lets what is under way break off at its next sign of progress.
  void cancel() {
    var piece = pieces.peek();
    if (piece != null) {
      piece.isCancelled = true;
    }
  }

  void pulsed() {
    var present = pieces.peek();
    if (present == null) {
      return;
    }
    if (!present.answer.isDone()) {
      var done = TEXTS.say("progress", present.words, Math.round(100 * present.progress));
      words.set(pieces.size() > 1 ? TEXTS.say("progress.more", done, pieces.size() - 1) : done);
      return;
    }
    pieces.remove();
    words.set(pieces.isEmpty() ? "" : pieces.getFirst().words + " …");
    if (present.isCancelled) {
      return;
    }
    if (present.answer.isCompletedExceptionally()) {
      present.failed.accept(present.answer.exceptionNow());
    } else {
      present.answer.resultNow().run();
    }
  }

  /// A message for people, as far as there is one.
  static String reason(Throwable cause) {
    return switch (cause) {
      case NoSuchFileException missing -> TEXTS.say("session.missing", missing.getFile());
      case SessionException broken -> String.valueOf(broken.getMessage());
      case IllegalArgumentException badName -> String.valueOf(badName.getMessage());
      case IOException trouble when trouble.getMessage() != null -> trouble.getMessage();
      default -> cause.toString();
    };
  }
}
