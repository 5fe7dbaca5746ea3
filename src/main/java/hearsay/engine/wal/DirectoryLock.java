package hearsay.engine.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// An exclusive lock on a log directory. The OS releases it when the process ends, even by `kill
/// -9`.
final class DirectoryLock implements Disk.Lock {
  static final String FILE = "lock";

  /// The directories locked by this process. This set is checked before a lock file is opened. On
  /// POSIX, opening and closing the file a second time would release the process's existing lock.
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  /// The offset of the locked byte in the lock file. Windows makes locked bytes unreadable, so this
  /// byte must not overlap the PID stored in the file.
  private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

  private final Path directory;
  private final Path file;
  private final FileChannel channel;
  private final @Nullable Object fileKey;

  private DirectoryLock(Path directory, FileChannel channel, @Nullable Object fileKey) {
    this.directory = directory;
    this.file = directory.resolve(FILE);
    this.channel = channel;
    this.fileKey = fileKey;
  }

  static DirectoryLock take(Path path) throws IOException {
    var directory = path.toRealPath();
    if (!HELD.add(directory)) {
      throw new WalException(
          "The log directory %s is in use by another node in this process".formatted(path));
    }
    try {
      return locked(path, directory);
    } catch (IOException | RuntimeException failure) {
      HELD.remove(directory);
      throw failure;
    }
  }

  @Override
  public boolean isHeld() {
    try {
      // Systems without file keys do not allow an open file to be replaced.
      return channel.isOpen() && Objects.equals(fileKey, RealDisk.attributes(file).fileKey());
    } catch (IOException gone) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    if (channel.isOpen()) {
      try {
        channel.close();
      } finally {
        HELD.remove(directory);
      }
    }
  }

  private static DirectoryLock locked(Path path, Path directory) throws IOException {
    var file = directory.resolve(FILE);
    var channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
            RealDisk.withPermissions(file, "rw-------"));
    try {
      if (channel.tryLock(LOCKED_BYTE, 1, false) == null) {
        throw new WalException(
            "The log directory %s is in use by another process%s".formatted(path, holder(file)));
      }
      writePid(channel);
      return new DirectoryLock(directory, channel, RealDisk.attributes(file).fileKey());
    } catch (IOException | RuntimeException failure) {
      channel.close();
      throw failure;
    }
  }

  /// Writes the PID to the lock file, so that error messages can name the lock's owner. Failures
  /// such as a full disk are ignored.
  private static void writePid(FileChannel channel) throws ClosedChannelException {
    var signature = (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
    try {
      channel.truncate(0).write(ByteBuffer.wrap(signature), 0);
    } catch (ClosedChannelException interrupted) {
      throw interrupted; // closing the channel released the lock
    } catch (IOException unsigned) {
      return;
    }
  }

  private static String holder(Path file) {
    try {
      var pid = Files.readString(file, StandardCharsets.US_ASCII).strip();
      return pid.matches("[0-9]{1,10}") ? " (PID %s)".formatted(pid) : "";
    } catch (IOException unreadable) {
      return "";
    }
  }
}
