package hearsay.engine.wal.format;

import hearsay.engine.wal.format.RecordCursor.Problem;
import java.nio.ByteBuffer;

/// A reader that replays all intact records in a damaged segment. Records hold running totals, so
/// later records remain valid even if earlier ones are lost.
public final class SegmentSalvage {
  public record Salvaged(long records, long nextSequence) {}

  private final RecordCursor cursor;
  private final RecordSearch search;
  private final BodyReader bodies;
  private int end;
  private long records;
  private long nextSequence;

  private SegmentSalvage(ByteBuffer bytes, long number, long fromSequence, LoggedState into) {
    var header = SegmentHeader.read(bytes);
    cursor =
        new RecordCursor(
            bytes,
            header instanceof SegmentHeader.Reading.Found found ? found.header().number() : number);
    search = new RecordSearch(bytes, cursor);
    bodies = new BodyReader(bytes, into);
    end = header instanceof SegmentHeader.Reading.Found found ? found.bytes() : 0;
    nextSequence = fromSequence;
  }

  /// Salvages a segment, even if its header is unreadable.
  ///
  /// @param number the segment number from the file name, used if the header is unreadable
  /// @param fromSequence the lowest sequence number to accept
  /// @param into the state salvaged from older segments
  public static Salvaged of(ByteBuffer bytes, long number, long fromSequence, LoggedState into) {
    return new SegmentSalvage(bytes, number, fromSequence, into).all();
  }

  private Salvaged all() {
    for (int at = next(); at >= 0; at = next()) {
      records += bodies.replay(cursor) ? 1 : 0;
      nextSequence = cursor.sequence() + 1;
      end = cursor.end();
    }
    return new Salvaged(records, nextSequence);
  }

  private int next() {
    boolean isAdjacent =
        records > 0
            && cursor.moveTo(end) == Problem.NONE
            && cursor.sequence() == nextSequence
            && !cursor.isEnd(nextSequence);
    return isAdjacent ? end : search.next(end, nextSequence, Long.MAX_VALUE - 1);
  }
}
