package hearsay.engine.wal;

import static hearsay.base.contract.Contract.require;
import static java.util.Objects.requireNonNull;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.wal.format.LoggedState;
import hearsay.engine.wal.format.RecordWriter;
import hearsay.engine.wal.format.SegmentHeader;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A write-ahead log stored as segment files. When a segment is full, the log writes a snapshot to
/// a new segment and deletes the old segment. At most two segments therefore exist at a time.
/// Snapshots include only successful appends.
///
/// A segment is never written again after a failure, because the OS may discard the unwritten pages
/// and still report success for the next fsync (Rebello et al.: "Can Applications Recover from
/// fsync Failures?", 2020).
public final class WriteAheadLog implements Log {
  /// A regular expression for the names of the files that a log writes in its directory.
  public static final String FILE_NAMES =
      DirectoryLock.FILE + "|" + SegmentFiles.PREFIX + "[0-9]+[.]log.*";

  private static final Logger LOG = LoggerFactory.getLogger(WriteAheadLog.class);

  /// How long a successful check of the directory lock stays valid (a lease; Gray and Cheriton
  /// 1989). Checking the lock every time would slow commits by 5 to 10 %. The lease is shorter than
  /// the time needed to delete the lock file and start another node.
  static final long LEASE_NANOS = 50_000_000;

  private final WalSettings settings;
  private final SegmentFiles files;
  private final Disk.Lock lock;
  private final Recovery recovery;
  private final LoggedState written;
  private final RecordWriter writer = new RecordWriter();
  private @Nullable OpenSegment current;
  private long leasedNanos;
  private long nextNumber;
  private long nextSequence;
  private boolean isBegun;
  private boolean isClosed;

  private WriteAheadLog(
      WalSettings settings, SegmentFiles files, Disk.Lock lock, LogReader.Content.Sound content)
      throws IOException {
    this.settings = settings;
    this.files = files;
    this.lock = lock;
    this.leasedNanos = files.disk().nowNanos(); // the lock has just been taken
    this.recovery = content.recovery();
    this.written = new LoggedState(settings.rule());
    this.nextNumber = files.unusedNumber();
    this.nextSequence = content.nextSequence();
  }

  /// Locks the directory and recovers its state. Modifies only the lock file.
  ///
  /// @throws WalException if the directory is unusable or locked, belongs to another node or
  ///   counter type, or has a damaged record before the tail
  public static WriteAheadLog open(WalSettings settings) {
    return open(settings, Disk.real());
  }

  public static WriteAheadLog open(WalSettings settings, Disk disk) {
    return locked(
        settings,
        disk,
        lock -> {
          var files = new SegmentFiles(settings.directory(), disk);
          return switch (new LogReader(settings, files).read()) {
            case LogReader.Content.Sound sound -> new WriteAheadLog(settings, files, lock, sound);
            case LogReader.Content.Broken(var what) ->
                throw new WalException(
                    what
                        + ". Nothing was changed. Restart with --repair to back up the log and"
                        + " recover the readable records");
          };
        });
  }

  /// Backs up a damaged log and drops its unreadable records. The node then needs a new replica ID.
  ///
  /// @return the lines of a report for the user
  /// @throws WalException if the directory is unusable
  public static List<String> repair(WalSettings settings) {
    return repair(settings, Disk.real());
  }

  public static List<String> repair(WalSettings settings, Disk disk) {
    return locked(
        settings,
        disk,
        lock -> {
          var lines = new LogRepair(settings, new SegmentFiles(settings.directory(), disk)).run();
          lock.close();
          return lines;
        });
  }

  public Recovery recovery() {
    return recovery;
  }

  /// Starts a segment with a snapshot of the initial state. Must be called once, before any append.
  ///
  /// @throws WalException if the segment cannot be written
  public void begin(ActorId actor, CounterState state) {
    begin(actor, state, List.of());
  }

  /// Like [#begin(ActorId, CounterState)], and appends `records` with a single wait for the disk.
  public void begin(ActorId actor, CounterState state, List<CounterState> records) {
    require(!isBegun && !isClosed, "begin() must be called once, before closing");
    require(state.rule().equals(settings.rule()), "the state has the wrong counter type");
    try {
      written.replace(actor, state);
      startSegment(0);
      for (var changed : records) {
        rotateIfFull(actor, changed);
        var segment = requireNonNull(current);
        writer.change(segment.number(), nextSequence++, actor, changed);
        segment.appendLazily(writer);
        written.put(actor, changed);
      }
      if (!records.isEmpty()) {
        requireNonNull(current).force();
      }
      isBegun = true;
    } catch (IOException failure) {
      throw new WalException(
          "The log in %s can't be written: %s"
              .formatted(settings.directory(), DiskErrors.describe(failure)),
          failure);
    }
  }

  @Override
  public Appended append(ActorId actor, CounterState changed) {
    require(isBegun, "begin() must be called before append()");
    require(changed.rule().equals(settings.rule()), "the state has the wrong counter type");
    if (isClosed) {
      return Appended.NotWritten.CLOSED;
    }
    if (current == null || isLeaseOver()) {
      // Check before writing, because a refusal is better than an unknown outcome.
      var loss = renewLease();
      if (loss.isPresent()) {
        return new Appended.NotWritten(loss.get());
      }
      if (current != null && !current.isInPlace()) {
        closeSegment(); // the next segment's snapshot restores its content
      }
    }
    try {
      rotateIfFull(actor, changed);
    } catch (IOException failure) {
      return new Appended.NotWritten(DiskErrors.describe(failure));
    }
    try {
      write(actor, changed);
    } catch (IOException failure) {
      closeSegment();
      return new Appended.Unknown(DiskErrors.describe(failure));
    }
    if (isLeaseOver()) {
      var loss = renewLease();
      if (loss.isPresent() || !requireNonNull(current).isInPlace()) {
        closeSegment();
        return new Appended.Unknown(loss.orElseGet(this::replaced));
      }
    }
    written.put(actor, changed);
    return new Appended.Durable();
  }

  private boolean isLeaseOver() {
    return files.disk().nowNanos() - leasedNanos > LEASE_NANOS;
  }

  private Optional<String> renewLease() {
    long nowNanos = files.disk().nowNanos();
    var loss = permanentFailure();
    if (loss.isEmpty()) {
      leasedNanos = nowNanos;
    }
    return loss;
  }

  private String replaced() {
    return "the newest log file in %s was deleted or replaced; the next write creates a new one"
        .formatted(settings.directory());
  }

  @Override
  public Optional<String> permanentFailure() {
    return lock.isHeld()
        ? Optional.empty()
        : Optional.of(
            "the log directory %s was removed or is locked by another process; restart the node"
                .formatted(settings.directory()));
  }

  @Override
  public boolean close(ActorId actor, CounterState state) {
    boolean isKept = isBegun && !isClosed && writeFinalSnapshot(actor, state);
    abandon();
    return isKept;
  }

  private boolean writeFinalSnapshot(ActorId actor, CounterState state) {
    var loss = permanentFailure();
    if (loss.isPresent()) {
      LOG.error("Cannot write the final snapshot: {}", loss.get());
      return false;
    }
    try {
      closeSegment();
      written.replace(actor, state);
      newSegment(bytes -> OpenSegment.bytes(settings.node(), bytes)).close();
      return true;
    } catch (IOException failure) {
      LOG.warn(
          "Cannot write the final snapshot in {}: {}. The log records are intact",
          settings.directory(),
          DiskErrors.describe(failure));
      return false;
    }
  }

  @Override
  public void abandon() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    closeSegment();
    try {
      lock.close();
    } catch (IOException failure) {
      LOG.warn("Cannot unlock {}: {}", settings.directory(), DiskErrors.describe(failure));
    }
  }

  private void rotateIfFull(ActorId actor, CounterState changed) throws IOException {
    var segment = current == null ? startSegment(0) : current;
    var record = writer.change(segment.number(), nextSequence, actor, changed);
    if (!segment.hasRoomFor(record)) {
      startSegment(record.remaining());
    }
  }

  private void write(ActorId actor, CounterState changed) throws IOException {
    var segment = requireNonNull(current);
    writer.change(segment.number(), nextSequence++, actor, changed);
    segment.append(writer);
  }

  /// Rotates to a new segment. The old segment is closed even if rotation fails, because a newer
  /// file may already exist and recovery reads only the newest segment.
  private OpenSegment startSegment(int recordBytes) throws IOException {
    closeSegment();
    var segment = newSegment(snapshotBytes -> fileBytes(snapshotBytes, recordBytes));
    current = segment;
    return segment;
  }

  /// Returns the size of a new segment. It is at least twice the snapshot's size, so that a large
  /// snapshot does not fill each new segment immediately.
  private int fileBytes(int snapshotBytes, int recordBytes) {
    return Math.max(
        settings.segmentBytes(),
        Math.addExact(
            OpenSegment.bytes(settings.node(), snapshotBytes),
            Math.addExact(snapshotBytes, recordBytes)));
  }

  private OpenSegment newSegment(IntUnaryOperator fileBytes) throws IOException {
    long number = nextNumber++;
    var own = written.actor().orElseThrow();
    var snapshot = writer.snapshot(number, nextSequence++, own, written.state());
    int size = fileBytes.applyAsInt(snapshot.remaining());
    var header = new SegmentHeader(settings.node(), settings.rule(), number, size);
    var segment = OpenSegment.create(files, header, writer);
    try {
      files.deleteOlderThan(number);
    } catch (IOException failure) {
      LOG.warn("Cannot delete old segments: {}", DiskErrors.describe(failure));
    }
    return segment;
  }

  private void closeSegment() {
    if (current != null) {
      current.close();
      current = null;
    }
  }

  private interface WithLock<T> {
    T run(Disk.Lock lock) throws IOException;
  }

  /// Locks the directory and runs `work`. The lock is released only if `work` fails.
  private static <T> T locked(WalSettings settings, Disk disk, WithLock<T> work) {
    Disk.Lock lock = null;
    try {
      disk.createDirectory(settings.directory());
      lock = disk.lock(settings.directory());
      return work.run(lock);
    } catch (IOException | RuntimeException | InternalError failure) {
      if (lock != null) {
        free(lock, failure);
      }
      throw toWalException(settings, failure);
    }
  }

  private static RuntimeException toWalException(WalSettings settings, Throwable failure) {
    var reason =
        switch (failure) {
          case RuntimeException known -> throw known;
          case IOException trouble -> DiskErrors.describe(trouble);
          // The JVM throws InternalError when a page of a mapped file cannot be read.
          default -> "some log files are unreadable";
        };
    return new WalException(
        "The log directory %s can't be used: %s".formatted(settings.directory(), reason), failure);
  }

  private static void free(Closeable lock, Throwable failure) {
    try {
      lock.close();
    } catch (IOException stuck) {
      failure.addSuppressed(stuck);
    }
  }
}
