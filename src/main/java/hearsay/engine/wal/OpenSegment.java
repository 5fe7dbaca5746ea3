package hearsay.engine.wal;

import hearsay.engine.wal.format.LastWrite;
import hearsay.engine.wal.format.RecordWriter;
import hearsay.engine.wal.format.SegmentHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log segment open for appending. After a failed [#append], the segment's content is unknown
/// and the segment must not be used.
final class OpenSegment {
  private static final Logger LOG = LoggerFactory.getLogger(OpenSegment.class);

  private static final int ZERO_BYTES = 1 << 16;

  /// The maximum number of attempts to write a record. A write is retried if it was so slow that
  /// the record's timestamp does not match the file's ctime. If all attempts are too slow, no data
  /// is lost. The node merely gets a new replica ID if it crashes before the next write.
  private static final int MAX_TRIES = 3;

  private final SegmentHeader header;
  private final Disk.Output output;

  private final SegmentFiles files;

  /// The file's metadata at creation. Renaming preserves the inode and creation time.
  private final Disk.FileStat stat;

  private final boolean isFinal;

  /// The file system clock's offset from the local clock. It can be nonzero on a network drive.
  private final long clockSkewMillis;

  private long position;

  private OpenSegment(
      SegmentFiles files,
      SegmentHeader header,
      Disk.Output output,
      Disk.FileStat stat,
      boolean isFinal,
      long clockSkewMillis) {
    this.header = header;
    this.files = files;
    this.output = output;
    this.stat = stat;
    this.isFinal = isFinal;
    this.clockSkewMillis = clockSkewMillis;
  }

  /// Creates a durable segment that starts with the writer's current record, which must be a
  /// snapshot. On failure, the file is removed if possible.
  static OpenSegment create(SegmentFiles files, SegmentHeader header, RecordWriter writer)
      throws IOException {
    var disk = files.disk();
    long number = header.number();
    var tempFile = files.tempFile(number);
    long beforeMillis = disk.nowMillis();
    var output = disk.create(tempFile);
    try {
      var stat = disk.stat(tempFile);
      long made = stat.changedMillis();
      long clockSkewMillis = made - Math.clamp(made, beforeMillis, disk.nowMillis());
      boolean isFinal = header.fileBytes() == bytes(header.node(), writer.recordBytes());
      var file = files.file(number);
      var segment = new OpenSegment(files, header, output, stat, isFinal, clockSkewMillis);
      segment.fill(writer);
      output.force(true);
      disk.move(tempFile, file);
      disk.forceDirectory(files.directory());
      // Renaming changed the ctime, so the end marker needs a new timestamp.
      segment.write(writer, writer.recordBytes());
      segment.position += writer.recordBytes();
      return segment;
    } catch (IOException failure) {
      closeQuietly(output);
      removeQuietly(files, number);
      throw failure;
    }
  }

  /// Returns the size of a segment that holds only a snapshot.
  static int bytes(String node, int snapshotBytes) {
    return SegmentHeader.bytes(node) + snapshotBytes + RecordWriter.END_BYTES;
  }

  long number() {
    return header.number();
  }

  /// Whether the segment's path still refers to the open file.
  boolean isInPlace() {
    try {
      return files.disk().stat(files.file(header.number())).inode() == stat.inode();
    } catch (IOException gone) {
      return false;
    }
  }

  boolean hasRoomFor(ByteBuffer record) {
    return record.remaining() + RecordWriter.END_BYTES <= header.fileBytes() - position;
  }

  /// Writes the writer's current record and waits until it is durable. The file is preallocated, so
  /// no metadata needs to be synced.
  void append(RecordWriter writer) throws IOException {
    appendLazily(writer);
    force();
  }

  /// Like [#append], but the record is durable only after [#force].
  void appendLazily(RecordWriter writer) throws IOException {
    write(writer, 0);
    position += writer.recordBytes();
  }

  void force() throws IOException {
    output.force(false);
  }

  void close() {
    closeQuietly(output);
  }

  private void fill(RecordWriter writer) throws IOException {
    output.write(ByteBuffer.wrap(header.toBytes()), 0);
    position = SegmentHeader.bytes(header.node());
    write(writer, 0);
    long end = position + writer.recordBytes() + RecordWriter.END_BYTES;
    int room = Math.clamp(header.fileBytes() - end, 0, ZERO_BYTES);
    var zeros = ByteBuffer.allocateDirect(room);
    for (long at = end; at < header.fileBytes(); at += zeros.limit()) {
      zeros.clear().limit((int) Math.min(room, header.fileBytes() - at));
      output.write(zeros, at);
    }
  }

  /// Writes the record and a timestamped end marker, skipping the first `from` bytes.
  private void write(RecordWriter writer, int from) throws IOException {
    long tookMillis = Long.MAX_VALUE;
    for (int tries = 0; tries < MAX_TRIES && tookMillis > LastWrite.TOLERANCE_MILLIS / 2; tries++) {
      long millis = nowMillis();
      var last = new LastWrite(millis, stat.inode(), stat.createdNanos(), isFinal);
      output.write(writer.withEnd(last).position(from), position + from);
      tookMillis = nowMillis() - millis;
    }
  }

  private long nowMillis() {
    return files.disk().nowMillis() + clockSkewMillis;
  }

  private static void closeQuietly(Disk.Output output) {
    try {
      output.close();
    } catch (IOException failure) {
      LOG.warn("Cannot close a segment file: {}", DiskErrors.describe(failure));
    }
  }

  private static void removeQuietly(SegmentFiles files, long number) {
    try {
      files.disk().delete(files.tempFile(number));
      files.disk().delete(files.file(number));
    } catch (IOException failure) {
      LOG.warn("Cannot delete an incomplete segment: {}", DiskErrors.describe(failure));
    }
  }
}
