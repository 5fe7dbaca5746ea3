package hearsay.engine.wal.format;

import static hearsay.engine.wal.format.SegmentBytes.OWN;
import static hearsay.engine.wal.format.SegmentBytes.own;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.fuzz.FuzzedReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// A segment of a log, as a disk may give it back. Checksums are made to fit, since no chance would
/// ever get past them; a reader must not rely on them either.
public final class FuzzedLogs implements FuzzedReader {
  @Override
  public boolean accepts(byte[] fuzzed) {
    var bytes = ByteBuffer.wrap(fuzzed.clone());
    mend(bytes);
    if (!(SegmentHeader.read(bytes) instanceof SegmentHeader.Reading.Found found)) {
      return false;
    }
    var rule = found.header().rule();
    var state = new LoggedState(rule);
    var reading = SegmentReader.read(bytes, found, state);
    var salvaged = new LoggedState(rule);
    SegmentSalvage.of(bytes, found.header().number(), 0, salvaged);
    salvaged.state();
    if (reading.ending() instanceof SegmentReading.Ending.Damaged) {
      return false;
    }
    state.state();
    return true;
  }

  private static void mend(ByteBuffer bytes) {
    if (bytes.limit() < Layout.HEADER_FIXED_BYTES) {
      return;
    }
    var nameBytes = Byte.toUnsignedInt(bytes.get(Layout.HEADER_NAME_LENGTH_AT));
    var at = (int) Layout.aligned(Layout.HEADER_FIXED_BYTES + nameBytes);
    if (at > bytes.limit()) {
      return;
    }
    var from = Layout.HEADER_CHECKED_FROM;
    bytes.putInt(Layout.HEADER_CHECKSUM_AT, checksum(bytes, from, at));
    var number = bytes.getLong(16);
    var cursor = new RecordCursor(bytes, number);
    while (cursor.frameAt(at) == RecordCursor.Problem.NONE) {
      var end = cursor.end();
      bytes.putInt(at, checksum(bytes, at + Layout.LENGTH_AT, end) ^ (int) number);
      at = end;
    }
  }

  private static int checksum(ByteBuffer bytes, int from, int end) {
    var crc = new CRC32C();
    crc.update(bytes.slice(from, end - from));
    return (int) crc.getValue();
  }

  @Override
  public List<byte[]> examples() {
    var part0 =
        new SegmentBytes(Rule.VERSIONED, 7)
            .snapshot(OWN, VersionedCounter.ZERO)
            .change(new VersionedCounter(1, 2))
            .ended();
    return Stream.of(
            SegmentBytes.begun().change(own(1)).change(own(2)).ended(),
            SegmentBytes.begun().change(own(1)),
            part0)
        .map(segment -> segment.all().array())
        .toList();
  }
}
