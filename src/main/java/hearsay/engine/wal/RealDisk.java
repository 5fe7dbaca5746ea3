package hearsay.engine.wal;

import static java.util.Objects.requireNonNull;

import hearsay.base.file.HeldFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [Disk] backed by the file system. Steps that the OS does not support, such as syncing a
/// directory on Windows, are skipped.
final class RealDisk implements Disk {
  private static final Logger LOG = LoggerFactory.getLogger(RealDisk.class);
  private static final FileAttribute<?>[] NO_ATTRIBUTES = {};
  private static final String BOOT_TIME = "btime ";

  @Override
  public void createDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      warnIfOpen(directory);
    } else {
      make(directory);
    }
  }

  /// Warns if the directory's permissions are too broad. They are not changed, because the user may
  /// have chosen them deliberately.
  private static void warnIfOpen(Path directory) throws IOException {
    if (supports(directory, "posix")) {
      var rights = PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
      if (!rights.endsWith("------")) {
        LOG.warn(
            "{} is accessible to other users ({}); restrict it with chmod 700", directory, rights);
      }
    }
  }

  private void make(Path directory) throws IOException {
    var parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      make(parent);
    }
    Files.createDirectories(directory, withPermissions(directory, "rwx------"));
    if (parent != null) {
      forceDirectory(parent); // otherwise a power failure could lose the directory
    }
  }

  @Override
  public Lock lock(Path directory) throws IOException {
    return DirectoryLock.take(directory);
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }

  @Override
  public ByteBuffer read(Path file, Arena arena) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(file + " is not a regular file");
    }
    try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long size = channel.size();
      if (size > Integer.MAX_VALUE) {
        throw new IOException(
            "%s exceeds the maximum segment size: %,d bytes".formatted(file, size));
      }
      return channel.map(FileChannel.MapMode.READ_ONLY, 0, size, arena).asByteBuffer();
    }
  }

  @Override
  public FileStat stat(Path file) throws IOException {
    if (supports(file, "unix")) {
      var unix =
          Files.readAttributes(file, "unix:ino,creationTime,ctime", LinkOption.NOFOLLOW_LINKS);
      return new FileStat(
          requireNonNull((Long) unix.get("ino")),
          requireNonNull((FileTime) unix.get("creationTime")).to(TimeUnit.NANOSECONDS),
          requireNonNull((FileTime) unix.get("ctime")).toMillis());
    }
    var basic = attributes(file);
    return new FileStat(
        locationId(file),
        basic.creationTime().to(TimeUnit.NANOSECONDS),
        Math.max(basic.creationTime().toMillis(), basic.lastModifiedTime().toMillis()));
  }

  @Override
  public boolean mayChangeTimeLag(Path file) {
    return !supports(file, "unix");
  }

  /// Returns a substitute for the inode number: a hash of the computer's name and the file's
  /// directory. Timestamps alone cannot identify a copy on Windows, because robocopy preserves
  /// them. The file name is left out, so that the value survives a rename as an inode number does.
  private static long locationId(Path file) throws IOException {
    var location =
        System.getenv().getOrDefault("COMPUTERNAME", "") + ":" + file.toRealPath().getParent();
    return UUID.nameUUIDFromBytes(location.getBytes(StandardCharsets.UTF_8))
        .getMostSignificantBits();
  }

  /// Reads the boot time from `/proc/stat`. Linux adjusts this value whenever the clock is set.
  @Override
  public long bootMillis() {
    try (var lines = Files.lines(Path.of("/proc/stat"))) {
      return lines
          .filter(line -> line.startsWith(BOOT_TIME))
          .mapToLong(line -> Long.parseLong(line.substring(BOOT_TIME.length())))
          .map(TimeUnit.SECONDS::toMillis)
          .findFirst()
          .orElse(0);
    } catch (IOException | UncheckedIOException | NumberFormatException unknown) {
      return 0;
    }
  }

  @Override
  public Output create(Path file) throws IOException {
    var channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            withPermissions(file, "rw-------"));
    return new ChannelOutput(channel);
  }

  @Override
  public Output open(Path file) throws IOException {
    return new ChannelOutput(
        HeldFiles.retry(
            () -> FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)));
  }

  static FileAttribute<?>[] withPermissions(Path path, String permissions) {
    return supports(path, "posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : NO_ATTRIBUTES;
  }

  static BasicFileAttributes attributes(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
  }

  private static boolean supports(Path path, String view) {
    return path.getFileSystem().supportedFileAttributeViews().contains(view);
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    HeldFiles.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(Path file) throws IOException {
    HeldFiles.delete(file);
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    if (supports(directory, "posix")) {
      try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  private record ChannelOutput(FileChannel channel) implements Output {
    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
      long at = position;
      while (bytes.hasRemaining()) {
        at += channel.write(bytes, at);
      }
    }

    @Override
    public void force(boolean isSizeNew) throws IOException {
      channel.force(isSizeNew);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
