package hearsay.engine.wal.format;

import hearsay.engine.wal.format.RecordCursor.Problem;
import hearsay.engine.wal.format.SegmentReading.Ending;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A reader that replays a segment up to its end marker or first unreadable record. For any input,
/// the running time is linear in the segment size, and memory use is linear in the state size.
public final class SegmentReader {
  private final RecordCursor cursor;
  private final RecordSearch search;
  private final BodyReader bodies;
  private final int size;
  private final boolean isEndMarked;
  private int at;
  private long records;
  private long nextSequence;
  private @Nullable LastWrite last;

  private SegmentReader(ByteBuffer bytes, SegmentHeader.Reading.Found found, LoggedState into) {
    cursor = new RecordCursor(bytes, found.header().number());
    search = new RecordSearch(bytes, cursor);
    bodies = new BodyReader(bytes, into);
    size = bytes.limit();
    isEndMarked = found.isEndMarked();
    at = found.bytes();
  }

  /// Applies all records of a segment to the state `into`. If the result is [Ending.Damaged], the
  /// caller must discard that state.
  public static SegmentReading read(
      ByteBuffer bytes, SegmentHeader.Reading.Found found, LoggedState into) {
    var reader = new SegmentReader(bytes, found, into);
    var ending = reader.readAll();
    return new SegmentReading(reader.records, reader.nextSequence, reader.at, ending);
  }

  private Ending readAll() {
    var problem = cursor.moveTo(at);
    if (problem != Problem.NONE) {
      return new Ending.Damaged("is the segment's initial snapshot, and it " + problem.text());
    }
    if (!bodies.isSnapshot(cursor)) {
      return new Ending.Damaged("is not a snapshot of the segment's counter type");
    }
    nextSequence = cursor.sequence();
    while (problem == Problem.NONE && !cursor.isEnd(nextSequence)) {
      if (cursor.sequence() != nextSequence) {
        return new Ending.Damaged(
            "has sequence number %,d instead of %,d".formatted(cursor.sequence(), nextSequence));
      }
      if ((records > 0 && !bodies.isChange(cursor)) || !bodies.replay(cursor)) {
        return new Ending.Damaged("has a valid checksum but invalid content");
      }
      records++;
      nextSequence++;
      at = cursor.end();
      problem = cursor.moveTo(at);
    }
    if (problem == Problem.NONE) {
      last = bodies.lastWrite(cursor);
      return classifyTail(cursor.end(), "marks the end of the log");
    }
    return classifyTail(at, problem.text());
  }

  /// Classifies the bytes after the last valid record or end marker.
  ///
  /// @param what completes the phrase "the record there ..."
  private Ending classifyTail(int from, String what) {
    int garbage = search.nextNonZero(from);
    if (garbage < 0) {
      return last == null ? new Ending.Open(0, withoutEnd()) : new Ending.Clean(last);
    }
    int frame = frameEnd();
    // The remaining space bounds the highest possible sequence number.
    long most = nextSequence + (size - at) / Layout.MIN_RECORD_BYTES;
    int later = search.next(garbage, nextSequence, most);
    if (later >= 0) {
      return new Ending.Damaged(
          what + ", and an intact record follows at offset %,d".formatted(later));
    }
    if (search.isExhausted()) {
      return new Ending.Damaged(what + ", and is followed by too much record-like data");
    }
    int bytes = search.endOfContent() - from;
    return last == null ? new Ending.Open(bytes, unreadable(frame)) : new Ending.Torn(last, bytes);
  }

  private String withoutEnd() {
    return isEndMarked
        ? "the end of the log is not marked: the marker was erased or never written"
        : "the log was written by an older version, without an end marker";
  }

  /// Returns the offset just after the end marker that should follow the unreadable record. The
  /// offset is computed from the record's length field.
  private int frameEnd() {
    return cursor.frameAt(at) == Problem.NONE
        ? Math.min(size, cursor.end() + Layout.END_BYTES)
        : at;
  }

  /// Describes the likely cause of an unreadable record. Disks write whole sectors, so an
  /// interrupted write usually leaves a sector of preallocated zeros.
  private String unreadable(int frameEnd) {
    return search.hasZeroSector(at, frameEnd)
        ? "a record that was truncated or partly erased"
        : "a record that was damaged, most likely after it was written";
  }
}
