package hearsay.engine.wal;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/// The file operations that a log needs, abstracted so that tests and the simulator can inject
/// faults. A call that throws [IOException] may have done all, part or none of its work.
public interface Disk {
  static Disk real() {
    return new RealDisk();
  }

  /// Creates the directory if needed. On POSIX, new directories and files are private to their
  /// owner.
  void createDirectory(Path directory) throws IOException;

  /// Locks the directory until the lock is closed or the process ends.
  ///
  /// @throws WalException if it is already locked, by this process or another
  Lock lock(Path directory) throws IOException;

  /// Returns the names of the files in the directory, in no particular order.
  List<String> list(Path directory) throws IOException;

  /// Maps a file for reading. The buffer is valid until the arena is closed.
  ByteBuffer read(Path file, Arena arena) throws IOException;

  FileStat stat(Path file) throws IOException;

  /// Whether the file's change time may be older than its last write. Windows does not keep the
  /// time up to date while the file is open.
  default boolean mayChangeTimeLag(Path file) {
    return false;
  }

  /// Returns the machine's boot time in epoch milliseconds, or 0 if it is unknown.
  long bootMillis();

  default long nowMillis() {
    return System.currentTimeMillis();
  }

  default long nowNanos() {
    return System.nanoTime();
  }

  /// Creates a file for writing. Fails if the file already exists.
  Output create(Path file) throws IOException;

  Output open(Path file) throws IOException;

  /// Renames a file atomically.
  void move(Path from, Path to) throws IOException;

  void delete(Path file) throws IOException;

  /// Makes the directory's entries durable, where the OS supports it.
  void forceDirectory(Path directory) throws IOException;

  interface Lock extends Closeable {
    /// Whether the lock is still held and its file has not been deleted. Thread-safe.
    boolean isHeld();
  }

  /// File metadata used to detect copies. Times are since the epoch.
  ///
  /// @param inode the inode number or, on Windows, a hash of the location; it may be reused
  /// @param createdNanos the creation time, or the modification time if unavailable
  /// @param changedMillis on POSIX the ctime, which users cannot set; elsewhere the later of the
  ///   creation and modification times
  record FileStat(long inode, long createdNanos, long changedMillis) {}

  interface Output extends Closeable {
    /// Writes all bytes at a file offset. A failed call may have written any subset of the bytes.
    void write(ByteBuffer bytes, long position) throws IOException;

    /// Makes the written data durable (fsync). If the file's size has changed, metadata is synced
    /// too.
    void force(boolean isSizeNew) throws IOException;
  }
}
