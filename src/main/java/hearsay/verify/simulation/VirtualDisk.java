package hearsay.verify.simulation;

import static java.util.Objects.requireNonNull;

import hearsay.engine.wal.Disk;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// An in-memory disk with injectable faults. It can run out of space, interrupt a write at a sector
/// boundary, lose writes that were not forced to disk, flip bits and roll back to a backup.
final class VirtualDisk implements Disk {
  private static final int SECTOR_BYTES = 512;

  /// An arbitrary fixed date (2030-01-01) that keeps runs deterministic.
  private static final long FIRST_MILLIS = 1_893_456_000_000L;

  private final LongSupplier clock;
  private final SplittableRandom random;

  /// Whether files have no IDs, as on some file systems. Without IDs, a copy of a file cannot be
  /// distinguished from the original.
  private final boolean lacksFileIds;

  private SortedMap<String, Content> files = new TreeMap<>();
  private Map<String, Content> backup = Map.of();
  private long lastFile;
  private long startedMillis;
  private boolean isFull;
  private boolean isTearing;
  private boolean isDying;
  private boolean isDead;
  private boolean isCorrupted;

  private static final class Content {
    byte[] bytes = {};
    final List<Overwritten> unforced = new ArrayList<>();
    FileStat trace;

    Content(FileStat trace) {
      this.trace = trace;
    }

    Content copy(FileStat of) {
      var copy = new Content(of);
      copy.bytes = bytes.clone();
      return copy;
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Overwritten(int at, byte[] before) {}

  VirtualDisk(LongSupplier clock, long seed, boolean lacksFileIds) {
    this.clock = clock;
    this.random = new SplittableRandom(seed);
    this.lacksFileIds = lacksFileIds;
  }

  boolean lacksFileIds() {
    return lacksFileIds;
  }

  boolean isFull() {
    return isFull;
  }

  void setFull(boolean full) {
    isFull = full;
  }

  /// Makes the next write fail partway through. If `isDying` is true, later writes also fail until
  /// [#restarted] is called.
  void tearNextWrite(boolean isDying) {
    isTearing = true;
    this.isDying = isDying;
  }

  void restarted() {
    isTearing = false;
    isDead = false;
    isCorrupted = false;
  }

  /// Simulates a power failure. Each sector not yet forced to disk is randomly kept or reverted.
  void losePower() {
    for (var file : files.values()) {
      for (var write : file.unforced.reversed()) {
        for (int at = 0; at < write.before.length; at = sectorEnd(write.at + at) - write.at) {
          if (random.nextBoolean()) {
            int end = Math.min(write.before.length, sectorEnd(write.at + at) - write.at);
            System.arraycopy(write.before, at, file.bytes, write.at + at, end - at);
          }
        }
      }
      file.unforced.clear();
    }
    startedMillis = nowMillis() + 1;
  }

  /// Flips one bit in the written part of a file. Returns false if no bit was flipped. At most one
  /// bit is flipped between restarts, because two flips could make a log header appear to have a
  /// newer, unsupported format.
  boolean flipBit() {
    if (isCorrupted) {
      return false;
    }
    for (var file : files.values()) {
      int end = file.bytes.length;
      while (end > 0 && file.bytes[end - 1] == 0) {
        end--;
      }
      if (end > 0) {
        isCorrupted = true;
        file.bytes[random.nextInt(end)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return true;
      }
    }
    return false;
  }

  boolean wipe() {
    boolean hadFiles = !files.isEmpty();
    files.clear();
    return hadFiles;
  }

  void backUp() {
    backup = copies(files, false);
  }

  /// Restores all files from the backup. Returns false if there is no backup.
  boolean restore() {
    if (backup.isEmpty()) {
      return false;
    }
    files = copies(backup, !lacksFileIds);
    return true;
  }

  private SortedMap<String, Content> copies(Map<String, Content> all, boolean hasNewIds) {
    var copies = new TreeMap<String, Content>();
    all.forEach((name, file) -> copies.put(name, file.copy(hasNewIds ? fresh() : file.trace)));
    return copies;
  }

  private FileStat fresh() {
    long now = nowMillis();
    return new FileStat(lacksFileIds ? 0 : ++lastFile, lacksFileIds ? 0 : 1_000_000 * now, now);
  }

  private static int sectorEnd(int at) {
    return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
  }

  private static String name(Path path) {
    return path.toString().replace('\\', '/');
  }

  private Content file(Path path) throws IOException {
    var file = files.get(name(path));
    if (file == null) {
      throw new IOException(name(path) + " is missing");
    }
    return file;
  }

  @Override
  public long nowNanos() {
    return clock.getAsLong();
  }

  @Override
  public long nowMillis() {
    return FIRST_MILLIS + clock.getAsLong() / 1_000_000;
  }

  @Override
  public long bootMillis() {
    return startedMillis;
  }

  @Override
  public void createDirectory(Path directory) {}

  @Override
  public Lock lock(Path directory) {
    return new Lock() {
      @Override
      public boolean isHeld() {
        return true;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public List<String> list(Path directory) {
    var prefix = name(directory) + "/";
    return files.keySet().stream()
        .filter(name -> name.startsWith(prefix) && name.indexOf('/', prefix.length()) < 0)
        .map(name -> name.substring(prefix.length()))
        .toList();
  }

  @Override
  public ByteBuffer read(Path path, Arena arena) throws IOException {
    return ByteBuffer.wrap(file(path).bytes).asReadOnlyBuffer();
  }

  @Override
  public FileStat stat(Path path) throws IOException {
    return file(path).trace;
  }

  private void checkAlive() throws IOException {
    if (isDead) {
      throw new IOException("the process was killed");
    }
  }

  @Override
  public Output create(Path path) throws IOException {
    checkAlive();
    if (isFull) {
      throw new IOException("No space left on device");
    }
    files.put(name(path), new Content(fresh()));
    return open(path);
  }

  @Override
  public Output open(Path path) throws IOException {
    return new VirtualOutput(file(path));
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    checkAlive();
    var old = name(from);
    for (var name : List.copyOf(files.tailMap(old).keySet())) {
      if (name.equals(old) || name.startsWith(old + "/")) {
        var file = requireNonNull(files.remove(name));
        files.put(name(to) + name.substring(old.length()), file);
        changed(file);
      }
    }
  }

  @Override
  public void delete(Path path) throws IOException {
    checkAlive();
    file(path);
    files.remove(name(path));
  }

  @Override
  public void forceDirectory(Path directory) {}

  private void changed(Content file) {
    file.trace = new FileStat(file.trace.inode(), file.trace.createdNanos(), nowMillis());
  }

  private final class VirtualOutput implements Output {
    private final Content file;

    private VirtualOutput(Content file) {
      this.file = file;
    }

    @Override
    public void write(ByteBuffer from, long position) throws IOException {
      checkAlive();
      int at = (int) position;
      int end = at + from.remaining();
      // As on btrfs and ZFS, even overwriting needs free space.
      if (isFull) {
        throw new IOException("No space left on device");
      }
      if (end > file.bytes.length) {
        file.bytes = Arrays.copyOf(file.bytes, end);
      } else {
        file.unforced.add(new Overwritten(at, Arrays.copyOfRange(file.bytes, at, end)));
      }
      changed(file);
      if (isTearing) {
        isTearing = false;
        isDead = isDying;
        writeSome(from, at, end);
        throw new IOException("Input/output error");
      }
      from.get(file.bytes, at, end - at);
    }

    private void writeSome(ByteBuffer from, int start, int end) {
      for (int at = start; at < end; at = sectorEnd(at)) {
        if (random.nextBoolean()) {
          int length = Math.min(end, sectorEnd(at)) - at;
          from.get(from.position() + at - start, file.bytes, at, length);
        }
      }
    }

    @Override
    public void force(boolean isSizeNew) throws IOException {
      checkAlive();
      file.unforced.clear();
    }

    @Override
    public void close() {}
  }
}
