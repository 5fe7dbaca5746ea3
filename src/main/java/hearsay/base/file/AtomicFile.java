package hearsay.base.file;

import hearsay.base.text.Texts;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// Atomic file output: readers see either the old content or the complete new content. Symbolic
/// links are followed, and an existing file keeps its owner and mode. Devices and pipes are written
/// directly.
public final class AtomicFile {
  private static final Texts TEXTS = Texts.of(AtomicFile.class);

  private static final int BUFFER_BYTES = 1 << 16;

  /// The name prefix of temporary files. They are not named after the target file, because its name
  /// plus a suffix could exceed the maximum length of a file name.
  private static final String TEMPORARY_PREFIX = ".hearsay-";

  /// The maximum number of chained symbolic links to follow. Linux has the same limit.
  private static final int MAX_LINKS = 40;

  /// The directory that contains links to open file descriptors. `/dev/stdout` points into it.
  private static final Path OPEN_FILES = Path.of("/proc");

  private static final Set<Path> UNFINISHED = ConcurrentHashMap.newKeySet();

  private AtomicFile() {}

  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /// Writes `content` to a temporary file beside `file`, syncs it and renames it to `file`. It
  /// waits for [HeldFiles].
  ///
  /// @throws IOException with a user-facing message if writing fails. Normally `file` is unchanged.
  ///   If `file` was being overwritten in place, the message gives the path of a complete copy of
  ///   the new content
  public static void write(Path file, Content content) throws IOException {
    checkDestination(file);
    try {
      var target = target(file);
      if (isStream(target)) {
        try (var out =
            Files.newOutputStream(target, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
          writeBuffered(content, out);
        }
      } else {
        replace(target, content);
      }
    } catch (IOException e) {
      throw new IOException(TEXTS.get("unwritable", file.toString(), reason(e)), e);
    }
  }

  /// Deletes the temporary files of unfinished writes, for use at process exit. Thread-safe.
  public static void abandonAll() {
    UNFINISHED.stream().map(Path::toFile).forEach(File::delete);
  }

  /// Validates an output path before expensive work begins.
  ///
  /// @throws IOException with a user-facing message if the path is a directory or its parent is
  ///   missing
  public static void checkDestination(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(TEXTS.get("unwritable", file.toString(), TEXTS.get("directory")));
    }
    var directory = file.toAbsolutePath().getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      throw new IOException(TEXTS.get("unwritable", file.toString(), TEXTS.get("nowhere")));
    }
  }

  /// Whether the path refers to a pipe, a device or an open file descriptor.
  public static boolean isStream(Path file) throws IOException {
    var target = target(file);
    return target.startsWith(OPEN_FILES) || (Files.exists(target) && !Files.isRegularFile(target));
  }

  /// Resolves all symbolic links. The returned path may refer to a file that does not exist.
  static Path target(Path file) throws IOException {
    var target = file.toAbsolutePath();
    for (int links = 0; links <= MAX_LINKS; links++) {
      var directory = Objects.requireNonNull(target.getParent(), "a root is a directory");
      target = directory.toRealPath().resolve(target.getFileName());
      if (target.startsWith(OPEN_FILES) || !Files.isSymbolicLink(target)) {
        return target;
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    throw new FileSystemLoopException(file.toString());
  }

  private static void replace(Path target, Content content) throws IOException {
    var isThere = Files.exists(target);
    // createTempFile is owner-only, so the replacement of a private file is never exposed.
    var fresh =
        isThere
            ? Files.createTempFile(target.getParent(), TEMPORARY_PREFIX, "")
            : target.resolveSibling(TEMPORARY_PREFIX + UUID.randomUUID());
    UNFINISHED.add(fresh);
    try {
      fill(fresh, content);
      if (isThere && !copyPermissions(fresh, target)) {
        overwrite(fresh, target);
        return;
      }
      HeldFiles.move(
          fresh, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      if (UNFINISHED.remove(fresh)) {
        HeldFiles.delete(fresh);
      }
    }
  }

  /// Overwrites `target` in place with the content of `fresh`. This method is used when a rename
  /// would change the target's owner or mode. If copying fails after `target` is truncated, `fresh`
  /// is kept because it is the only complete copy.
  static void overwrite(Path fresh, Path target) throws IOException {
    try (var in = Files.newInputStream(fresh)) {
      var channel = FileChannel.open(target, StandardOpenOption.WRITE);
      UNFINISHED.remove(fresh);
      try (channel) {
        channel.truncate(0);
        in.transferTo(Channels.newOutputStream(channel));
        channel.force(true);
      } catch (IOException e) {
        throw new IOException(TEXTS.get("copy_kept", reason(e), fresh.toString()), e);
      }
    }
    HeldFiles.delete(fresh);
  }

  private static void fill(Path fresh, Content content) throws IOException {
    try (var channel =
        HeldFiles.retry(
            () -> FileChannel.open(fresh, StandardOpenOption.CREATE, StandardOpenOption.WRITE))) {
      writeBuffered(content, Channels.newOutputStream(channel));
      channel.force(true);
    }
  }

  private static void writeBuffered(Content content, OutputStream to) throws IOException {
    var out = new BufferedOutputStream(to, BUFFER_BYTES);
    content.writeTo(out);
    out.flush();
  }

  /// Copies the owner, group and mode of `old` to `fresh`. Returns false if permission is denied.
  private static boolean copyPermissions(Path fresh, Path old) throws IOException {
    var mine = Files.getFileAttributeView(fresh, PosixFileAttributeView.class);
    if (mine == null) {
      return true; // on Windows, files inherit permissions from their directory
    }
    var its = Files.readAttributes(old, PosixFileAttributes.class);
    try {
      mine.setOwner(its.owner());
      mine.setGroup(its.group());
      mine.setPermissions(its.permissions());
      return true;
    } catch (FileSystemException e) {
      return false;
    }
  }

  public static String reason(IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> TEXTS.get("missing");
      case AccessDeniedException _ -> TEXTS.get("denied");
      case FileAlreadyExistsException _ -> TEXTS.get("taken");
      case FileSystemLoopException _ -> TEXTS.get("link_loop");
      case FileSystemException system when system.getReason() != null -> system.getReason();
      default -> e.getMessage() == null ? TEXTS.get("aborted") : e.getMessage();
    };
  }
}
