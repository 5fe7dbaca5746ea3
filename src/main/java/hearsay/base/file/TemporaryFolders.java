package hearsay.base.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Folders in the system's temporary directory. Creating one also deletes those that killed
/// processes of the same user have left behind. Thread-safe.
///
/// A process holds a lock on a file in each of its folders, which the system releases however the
/// process ends. A process ID would not do: it is reused, and means nothing in another container.
public final class TemporaryFolders {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryFolders.class);

  /// No node and no unpacked file can have this name.
  private static final String LOCK_FILE = "#lock";

  private static final Pattern NAME = Pattern.compile("hearsay-[a-z]+-\\d+");

  /// The locks of this process. It must not open their files again, because on POSIX systems,
  /// closing any channel to a file releases the lock.
  private static final Map<Path, FileChannel> LOCKS = new ConcurrentHashMap<>();

  private TemporaryFolders() {}

  /// Creates a folder, which the caller passes to [#delete] in the end.
  ///
  /// @param purpose a part of the folder's name, in the letters a to z
  public static Path create(String purpose) throws IOException {
    return create(Path.of(System.getProperty("java.io.tmpdir")), purpose);
  }

  static synchronized Path create(Path parent, String purpose) throws IOException {
    var folder = Files.createTempDirectory(parent, "hearsay-" + purpose + "-");
    try {
      lock(folder);
      deleteAbandoned(parent, folder);
    } catch (IOException | DirectoryIteratorException e) {
      LOG.debug("cannot look for abandoned folders in {}", parent, e);
    }
    return folder;
  }

  /// The file gets its name only when it is locked, so that it never looks abandoned.
  private static void lock(Path folder) throws IOException {
    var fresh = folder.resolve(LOCK_FILE + ".new");
    var channel = FileChannel.open(fresh, CREATE_NEW, WRITE);
    LOCKS.put(folder, channel);
    if (channel.tryLock() != null) {
      HeldFiles.move(fresh, folder.resolve(LOCK_FILE));
    }
  }

  private static void deleteAbandoned(Path parent, Path own) throws IOException {
    try (var entries = Files.newDirectoryStream(parent)) {
      for (var entry : entries) {
        if (NAME.matcher(entry.getFileName().toString()).matches() && isAbandoned(entry, own)) {
          delete(entry);
        }
      }
    }
  }

  private static boolean isAbandoned(Path folder, Path own) {
    try {
      if (LOCKS.containsKey(folder)
          || !Files.isDirectory(folder, NOFOLLOW_LINKS)
          || !Files.getOwner(folder, NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
        return false;
      }
      try (var channel = FileChannel.open(folder.resolve(LOCK_FILE), WRITE, NOFOLLOW_LINKS)) {
        return channel.tryLock() != null;
      }
    } catch (IOException _) {
      return false; // without a lock file, nothing says that its process is gone
    }
  }

  /// Deletes a temporary folder, or a folder inside one, if it exists. Follows no symbolic link. A
  /// failure is only logged, and the next call of [#create] tries again.
  public static void delete(Path folder) {
    var lockFile = folder.resolve(LOCK_FILE);
    try {
      try (var _ = LOCKS.get(folder);
          var files = Files.walk(folder)) {
        for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
          if (!file.equals(folder) && !file.equals(lockFile)) {
            HeldFiles.delete(file);
          }
        }
      }
      HeldFiles.delete(lockFile);
      HeldFiles.delete(folder);
    } catch (IOException | UncheckedIOException e) {
      // Another process may have deleted it at the same time.
      if (Files.exists(folder)) {
        LOG.warn("cannot delete the unused directory {}: {}", folder, e.toString());
      }
    } finally {
      LOCKS.remove(folder);
    }
  }
}
