package hearsay.base.file;

import hearsay.base.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/// File operations that wait for another program to let go of a file. On Windows, a virus scanner
/// or an indexer opens each new file for a moment, and renaming, deleting or opening it then fails.
///
/// A call may sleep for 1.3 s in all, so do not make it on the JavaFX thread. Other systems get one
/// attempt. Thread-safe.
public final class HeldFiles {
  static final int MAX_ATTEMPTS = 8;

  /// Each further pause is twice as long as the one before.
  private static final long FIRST_PAUSE_MILLIS = 10;

  private HeldFiles() {}

  /// An operation that changes nothing if it fails.
  public interface Attempt<T> {
    T run() throws IOException;
  }

  /// Like [Files#move].
  public static void move(Path from, Path to, CopyOption... options) throws IOException {
    retry(() -> Files.move(from, to, options));
  }

  /// Like [Files#deleteIfExists].
  public static void delete(Path file) throws IOException {
    retry(() -> Files.deleteIfExists(file));
  }

  /// Repeats an operation for as long as a held file can explain its failure.
  ///
  /// @throws IOException the last failure, after [#MAX_ATTEMPTS] or if the thread is interrupted
  public static <T> T retry(Attempt<T> attempt) throws IOException {
    for (int made = 1; ; made++) {
      try {
        return attempt.run();
      } catch (FileSystemException failure) {
        if (made == MAX_ATTEMPTS || !mayBeHeld(failure)) {
          throw failure;
        }
        try {
          Thread.sleep(FIRST_PAUSE_MILLIS << (made - 1));
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
          throw failure;
        }
      }
    }
  }

  /// A sharing violation has no exception class of its own. A deleted file can stay in its
  /// directory until the last program has closed it.
  private static boolean mayBeHeld(FileSystemException failure) {
    return OperatingSystem.WINDOWS.isCurrent()
        && (failure.getClass() == FileSystemException.class
            || failure instanceof AccessDeniedException
            || failure instanceof DirectoryNotEmptyException);
  }
}
